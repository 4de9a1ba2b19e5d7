first:
  - - '**Say:** "Our export job holds a lock in Consul while it copies files. Its node fails a health check, so Consul takes the lock away, whether or not the job is still running."'
    - '**这样讲**：“导出任务拿着 Consul 的锁在复制文件。这时它所在的机器健康检查失败，Consul 就会收回锁，不管任务是不是还在跑。”'
attack:
  - - '**Ask:** "We end A''s session. Can B start at once?" No, the lock-delay lasts 15 s. Let that pass, and then step B.'
    - '**提问**：“销毁 A 的会话，B 能马上开始吗？”不能，lock-delay 有 15 秒。等它过去，再让 B 走一步。'
result:
  - - '**Point at** A''s bar: hatched while A does not know of its loss, and plain red once it knows.'
    - '**指出**：A 的横条：斜线部分是还不知道丢了锁，后面的纯红色部分是已经知道了。'
  - - '**Ask:** "The watchdog cancelled `ctx` at its next renewal. What does that do to a running goroutine?" Nothing. It only closes a channel.'
    - '**提问**：“看门狗在下次续期时就取消了 `ctx`，这对正在运行的 goroutine 有什么影响？”没有影响，只是关闭了一个 channel。'
vote:
  - - '**Point at** A''s bar, then at the lock-delay. Ask of each choice which of the two it changes.'
    - '**指出**：先看 A 的横条，再看 lock-delay。逐个问大家：这种改法改变的是哪一个？'
  - - '**Usual wrong answer:** "b, since 30 s covers this job." It covers today''s files, and not next year''s.'
    - '**常见错答**：“选 b，30 秒够这个任务用了。”现在够用，文件一多就不够了。'
b:
  - - '**Say:** "It is tempting because it changes a setting and no code. But the delay would have to outlast our longest job, and we would pay for it after every crash."'
    - '**这样讲**：“只改配置不改代码，确实诱人。可这样 lock-delay 就得比最长的任务还长，而且每次崩溃都要陪着等。”'
c:
  - - '**Say:** "Once the work stops by itself, the delay looks like waste. But A hears of its loss only at its next renewal, and B need not wait for that."'
    - '**这样讲**：“业务自己会停了，lock-delay 看着就多余。可 A 要到下次续期才知道锁丢了，B 却不会等它。”'
fix:
  - - '**Point at** `ctx.Err()`, inside the loop.'
    - '**指出**：循环里的 `ctx.Err()`。'
  - - '**Ask:** "What if one file takes longer than the lock-delay?" Then A and B overlap again. Copy it in pieces, and check between them.'
    - '**提问**：“如果复制一个文件就比 lock-delay 还久呢？”A 和 B 又会同时复制。要分块复制，每块之前都检查。'
last:
  - - '**Say:** "A lock-delay gives the old holder time to stop, and our code has to use that time."'
    - '**这样讲**：“lock-delay 只是给旧持有者留出停下来的时间，停不停得看我们的代码。”'
  - - '**If asked** "How does Consul''s Go client tell me?" `Lock` returns a channel that closes when the lock is lost. Cancel the work''s context then. A holder that is cut off can take minutes to notice.'
    - '**有人问**：“Consul 的 Go 客户端怎么通知丢锁？”`Lock` 返回一个 channel，丢锁时会关闭，这时要取消业务的 context。不过持有者断网时，可能几分钟后才发现。'
  - - '**If asked** "Does every hand-over wait that long?" No. A normal release starts no delay, so release on shutdown too.'
    - '**有人问**：“每次交接都要等这么久吗？”不用。正常释放不会触发 lock-delay，所以进程退出前也要释放锁。'
  - - '**If asked** "Can I turn the delay off?" Yes, but from Go set 1 ms: the client omits a zero, and the server then takes 15 s. Do so only if the data checks a token.'
    - '**有人问**：“lock-delay 能关掉吗？”能，但在 Go 里要设成 1 毫秒：客户端不会发送零值，服务端就会取默认的 15 秒。而且前提是存储层会校验 token。'

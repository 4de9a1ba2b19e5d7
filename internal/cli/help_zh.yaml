# The Chinese help. Every command has a short text; lockstep itself, break and the commands for learning have a long one.
# A program without the extras leaves out each {{part}}.

template:
  "Usage:": 用法：
  "Examples:": 示例：
  "Available Commands:": 子命令：
  "Flags:": 选项：
  "Global Flags:": 通用选项：
  'Use "{{.CommandPath}} [command] --help" for more information about a command.': 查看某个命令的用法：{{.CommandPath}} [command] --help

groups:
  Learn: 学习：
  Write scenarios: 编写场景：
  Test a lock: 测试锁：
  Real servers: 真实环境：
  Other: 其他：

flags:
  database: 在 `URL` 指向的数据库上执行文件里的 SQL
  all: 显示全部结果（默认只显示前五条）
  ascii: 图形和英文只用 ASCII 字符
  at: 跳到 `MOMENT`：时间（如 102ms）或标记名
  force: 覆盖你自己写的或改过的文件
  format: 输出格式 `FORMAT`：text 或 json（默认 text）
  fresh: 不读取也不保存进度、设置和自定义方案
  help: 显示帮助
  if: 注入故障 `FAULT`，如 'crash A at 1s'（可重复）
  key: 驱动程序使用的 `KEY`，如 lock:NAME（默认自动识别）
  lang: 语言 `LANG`：en 或 zh（默认跟随系统）
  matrix: 只输出故障矩阵：哪种故障会让哪种锁失效
  no-open: 只输出地址，不打开浏览器
  output: 把幻灯片和讲义写到目录 `DIR`
  plain: 输出纯文本，不进入交互界面
  plan: 输出培训计划，可以照着改成自己的
  port: 端口号 `NUMBER`，0 表示任选（课程默认用 21486）
  set: 修改参数：`NAME=VALUE`（可重复）
  variant: 从方案 `NAME` 开始（默认第一个）
  version: 显示版本
  watch: 每次保存后自动检查，通过后可直接进入下一题
  in: 自己写锁时使用的语言：go、java 或 python

commands:
  lockstep:
    long: |-
      lockstep 在虚拟时间里运行真实的锁代码，带你一步步看懂分布式锁。
      不带命令运行，就会在终端里打开课程。

      退出码：0 没有失败；1 断言失败；2 用法或文件有误；130 被中断。
      违反规则时，只有文件里写了与之不符的预期（如 expect no-violation），
      退出码才是 1。
    example: |2-
        lockstep                    打开课程
        lockstep redis/02           打开某一课，ID 写开头就行
        lockstep 3                  打开入门课程的第 3 课
        lockstep --plain redis/02   以纯文本阅读
  lessons:
    short: 列出全部课程
    long: |-
      按章列出每一课的 ID、难度和要解决的问题。建议先学入门课程，再由浅入深。
  play:
    short: 单步查看一课，或自己写的场景
    long: |-
      在终端里单步查看一课，或自己写的场景。

      只要没有歧义，ID 写开头就行。场景文件每次保存都会自动重新运行。
      也能打开运行记录（.json）{{，比如 breaktest 包保存的文件}}。

      {{--if 注入故障，写法和场景文件一样；--set 修改参数。
      }}--at 跳到截至某个时间的最后一步，102ms#2 表示 102ms 时的第二步。{{
      在界面里按 y，可以复制打开当前画面的命令。}}

      --variant 还能直接进入某个环节：move 是复现问题，mend 是选改法，
      rematch 是验证修复。

      --plain 把整课输出成纯文本，包括代码、各种改法和结果，适合读屏软件和管道。{{

      加上 -- COMMAND，就和 lockstep run 一样，通过驱动用你自己的锁跑一个方案，
      再打开运行记录。}}

      --database 把文件里的 SQL 和谜题放到真实的 PostgreSQL 或 MySQL 上执行，用临时
      数据库，结束后删除。这些 SQL 拥有 URL 中用户的全部权限，请只运行可信的文件。
  web:
    short: 在浏览器里学习，还能自己制造故障
    long: |-
      在浏览器里打开课程，还能改参数、制造故障。

      页面和 export --site 导出的一样。服务只监听 127.0.0.1，按 ctrl+c 或关闭终端
      就会退出。在课程页按 w 可以在当前这一步注入故障，按 b 自动查找让锁失效的故障。

      浏览器按端口保存学习进度，所以课程每次都用同一个端口。
      如果它被占用，就改用别的端口，但在那里看不到原来的进度。

      FILE 是场景文件或运行记录，保存后刷新页面即可。这时任选一个空闲端口，地址里
      带有一段随机密钥，本机的其他用户不知道它，就打不开页面。
      想换浏览器，请设置环境变量 BROWSER。不加 --lang 时，页面跟随浏览器的语言。

      --database 把文件里的 SQL 和谜题放到真实的 PostgreSQL 或 MySQL 上执行，用临时
      数据库，结束后删除。这些 SQL 拥有 URL 中用户的全部权限，请只运行可信的文件。
  practice:
    short: 动手写一把锁或修复 bug，自动判题
    long: |-
      列出练习题。每题是一把用 Go 写的锁，各有一个 bug 等你修复。
      需要安装 Go，不需要任何服务器。
      练习 own 则是用 Go、Java 或 Python 从头写一把锁。
  start:
    short: 开始一道练习题
    long: |-
      把第 N 题写到一个新目录，默认是 practice-NN。

      own 会把一把 Redis 锁的代码骨架写到 practice-own，语言由 --in 指定。
      Go 不需要别的工具；Java 和 Python 需要 Linux 或 WSL，以及 C 编译器。
  check:
    short: 检查锁还有没有漏洞
    long: |-
      编译 DIR（默认当前目录）里的练习，查找能让锁失效的场景。
      找到的场景保存为 story.json，可以用 lockstep play 查看。
      和 go run 一样，代码以你的权限运行。

      加上 --watch，每次保存都会自动检查；通过后按回车进入下一题，Ctrl-C 退出。

      退出码：0 通过；1 未通过；2 无法检查。
  hint:
    short: 查看下一条提示
    long: 查看 DIR（默认当前目录）里这道题的下一条提示。
  training:
    short: 给团队做培训，或导出幻灯片和讲义
    long: |-
      做一场 30、60 或 90 分钟的培训（默认 60），也可以用自己的计划。
      90 分钟的包含动手实验；计划 "java" 是配 Java 示例的一小时培训。

      用回车、空格或翻页笔翻页。不在终端里运行时，只输出议程。

      -o DIR 导出网页版幻灯片（带讲者备注）和可打印的讲义。
      计划里有练习、测验或实验的话，还会导出对应的材料。
      你自己写的或改过的文件，只有加上 --force 才会被覆盖。

      计划是下面这样的文本文件。--plan 输出内置的计划，可以照着改。

        title 团队分布式锁培训
        5 min   slide 我们哪里用到了锁？
          - 给听众看的要点
          > 给讲者看的备注
        9 min   redis/02 move{{
        6 min   incidents/check-before-lock}}
        6 min   our files/double payment.scn
        8 min   exercise redis/06, redis/07
        3 min   quiz

      --database 把文件里的 SQL 和谜题放到真实的 PostgreSQL 或 MySQL 上执行，用临时
      数据库，结束后删除。这些 SQL 拥有 URL 中用户的全部权限，请只运行可信的文件。
  interview:
    short: 生成面试用的页面，用来面试别人
    long: |-
      生成一场面试的页面：junior（初级，20 分钟）、senior（高级，30 分钟，默认），
      java（30 分钟，不涉及 Go），或者你自己的计划。
      候选人预测真实代码的运行结果或评审代码，并一步步找出锁的漏洞。

      共三个页面：候选人页面、运行结果，以及带评分表的面试官指南。
      它们写入一个新目录，或者 DIR。
      你自己写的或改过的文件，只有加上 --force 才会被覆盖。

      每次都会抽取新的数字，并输出所用的种子。种子相同，面试内容就相同。
      只有 java 的内容是固定的，没有种子。

      计划是下面这样的文本文件。--plan 输出内置的计划，可以照着改。

        interview 后端工程师
        7 min   task release
        4 min   q-payment
        5 min   code ours/lock.go Unlock
          - 这段代码你会同意合入吗？
          > 优秀：看出它可能删掉别人的 key。
        6 min   late-write.scn ttl=3s|9s
        6 min   case

      想自己练习，请运行 lockstep 再按 i。

      --database 把文件里的 SQL 和谜题放到真实的 PostgreSQL 或 MySQL 上执行，用临时
      数据库，结束后删除。这些 SQL 拥有 URL 中用户的全部权限，请只运行可信的文件。
    flags:
      output: 把页面写到目录 `DIR`
      plan: 输出面试计划，可以照着改成自己的
      seed: 用种子 `NUMBER` 抽取和上次相同的数字
  guide:
    short: 查看选型指南和面试题
    long: |-
      输出选型指南和全部面试题，每个答案都附有对应的演示。
      每道题旁边都标着 ID，比如 q-payment。
      后面跟上一个或多个 ID，{{或者直接写问题，}}就只输出对应的答案。
    example: |2-
        lockstep guide
        lockstep guide q-redlock
        lockstep guide q-payment q-ttl{{
        lockstep guide 分布式锁怎么优化
        lockstep guide --matrix}}
  glossary:
    short: 查术语
    long: 输出术语表，或只解释 TERM 这一个术语。
    example: |2-
        lockstep glossary{{
        lockstep glossary 羊群效应}}
  search:
    short: 搜索课程、术语和面试题
    long: |-
      在课程、事故案例、术语表、选型指南和面试题里搜索。

      可以直接提问，简体、繁体、英文都行，也可以粘贴报错信息。
      结果按相关度排序，每条下面都有打开它的命令。
  new: {short: 新建场景文件}
  show: {short: 输出某一课的场景文件，或某种锁的源码}
  run: {short: 运行场景，输出每一步}
  verify: {short: 回放场景，检查是否符合预期}
  export: {short: "导出网页、图片{{或整个课程站点}}"}
  break:
    short: 自动查找能让锁失效的场景
    long: |-
      自动制造各种故障，查找能让锁失效的最短场景。报告只占一屏：结论、查了什么、
      没查什么、最严重的问题，以及下一步的命令。--full 还会给出证据、全部问题和
      已知局限。

      KIND 是一种内置的锁，客户端做什么由搜索决定。如果给的是课程或场景文件，就保留
      其中的客户端、资源和规则，只替换故障。--seed 和 --runs 相同，结果就相同，
      除非被 --budget 或 Ctrl-C 提前结束。

      要检查自己项目里的锁，就用 --store 代替 KIND，并在 -- 后面写上驱动程序的启动
      命令。驱动程序是包在锁外面的一个小程序：先输出 ready 1，再从标准输入逐行读取
      open、acquire、release 和 close，每条响应一行 ok、no 或 error TEXT。
      可以从 lockstep 仓库复制 examples/spring 或 examples/redis-py，换上自己的锁。
      锁有看门狗的话，请加上 --renews，并在它通知业务停止时输出一行 lost。
      完整的协议见 docs/drivers.md。这时 --save 还会保存运行记录 FILE.json，
      不用驱动程序也能播放。

      只有发现问题时，--save 才会覆盖以前保存的场景；你自己写的或改过的文件，
      只有加上 --force 才会被覆盖。没有发现问题而文件又不存在时，保存的是已知局限
      或锁交接缓慢的场景。

      搜索先试完一组标准场景，再继续到满 20 秒为止，使用驱动程序时是 1 分钟。
      --runs 和 --budget 可能让它在试完标准场景之前结束；如果那时还没发现缺陷，
      结果就是“尚无结论”。

      退出码：1 发现问题；3 尚无结论；其余为 0。所有带过期时间的锁都有一些已知局限：
      对课程和场景文件，它们算作问题；对 KIND 和驱动程序则不算。文件里有 SQL 时，
      只有违反了 rule 或 check 才算。在 CI 里请加上 --strict：锁交接缓慢也算失败，
      而且按场景数而不是按时间结束，每台机器试的场景都一样。
      问题的名称形如 规则/故障类型/调用；--accept 里的任何一段都可以写成 *。

      --only 和 --skip 可用的故障类型：
      {classes}
    flags:
      accept: 忽略名为 `NAME` 的已知问题，继续搜索（可重复）
      budget: 超过 `TIME`（如 5m）就不再试新的场景
      faults: 每个场景最多 `N` 个故障，1 到 5（默认 2）
      full: 输出完整报告，不限于一屏
      only: 只试这些类型的故障：`CLASS,...`
      renews: 驱动程序里的锁有看门狗，应该自动续期
      runs: 最多试 `N` 个场景
      save: 把第一个问题的场景保存到 `FILE.scn`
      seed: 挑选场景用的随机种子 `NUMBER`
      shard: 只做整个搜索的一份：`I/N`，如 3/16
      skip: 不试这些类型的故障：`CLASS,...`
      store: 驱动程序连接的锁服务 `STORE`：redis 或 zookeeper
      strict: 试固定数量的场景；锁交接缓慢也算失败
      variant: 要搜索的方案 `NAME`（默认第一个）
  vet: {short: 检查自己写的锁能否在虚拟时间里运行}
  demo: {short: 让多个 worker 抢一把真实的锁}
  locks: {short: 查看锁的持有者，或强制释放}
  version: {short: 显示版本}
  completion: {short: 输出 shell 补全脚本}
  help: {short: 查看命令的帮助}

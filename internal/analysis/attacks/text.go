package attacks

import (
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/verbs"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// descriptions says what each variant does. Numbered variants share a text.
var descriptions = map[string]i18n.Text{
	"turns": i18n.New("B and C try while A works, and C tries again afterwards.",
		"A 执行业务期间，B 和 C 尝试加锁；A 结束后 C 再试一次。"),
	"turns-together": i18n.New("A and B ask for the lock at the same moment.", "A 和 B 同时加锁。"),
	"crash": i18n.New("A crashes soon after its first request. The lock should be free 30 s later.",
		"A 发出第一个请求后不久就崩溃了，锁应当在 30 s 后自动释放。"),
	"release": i18n.New("A finishes its work, freezes past its TTL, and then releases.",
		"A 执行完业务后停顿，超过 TTL 才恢复并释放锁。"),
	"release-inside": i18n.New("A freezes inside its release, and Redis evicts the key to free memory.",
		"A 在释放锁的过程中停顿了，这期间 Redis 因内存不足淘汰了这个 key。"),
	"work":          i18n.New("A works for 100 s, with a TTL of 30 s.", "TTL 是 30 s，A 的业务要执行 100 s。"),
	"work-obedient": i18n.New("A needs 100 s, and nothing disturbs it.", "A 的业务需要 100 s，期间没有任何故障。"),
	"work-outage": i18n.New("A cannot reach Redis from 5 s to 12.5 s, which leaves time to renew afterwards.",
		"A 在 5 s 到 12.5 s 之间连不上 Redis，恢复后本来还来得及续期。"),
	"work-evicted": i18n.New("Redis evicts A's key to free memory, and B asks for the lock while A works on.",
		"Redis 因内存不足淘汰了 A 的 key，B 来加锁，A 还在执行业务。"),
	"work-crash": i18n.New("A crashes after 45 s. The lock should be free within the next 30 s.",
		"A 执行到 45 s 时崩溃，锁应当在 30 s 内自动释放。"),
	"cut": i18n.New("A cannot reach Redis any more, and works until its lock tells it to stop.",
		"A 连不上 Redis 了；只要锁不通知它中止，业务就继续执行。"),
	"cut-later": i18n.New("After 45 s, A cannot reach Redis. It works until its lock tells it to stop.",
		"45 s 后 A 连不上 Redis 了；只要锁不通知它中止，业务就继续执行。"),
	"cut-evicted": i18n.New("Redis evicts A's key to free memory, and A works until its lock tells it to stop.",
		"Redis 因内存不足淘汰了 A 的 key；只要锁不通知 A 中止，业务就继续执行。"),
	"write": i18n.New("A freezes for 40 s, and then writes. Only a fencing token can stop that write.",
		"A 停顿 40 s 后才写入，只有 fencing token 拦得住这次写入。"),
	"write-clock": i18n.New("A's clock is an hour ahead. It freezes for 40 s, and then writes.",
		"A 的时钟快了一小时，它停顿 40 s 后才写入。"),
	"write-inside": i18n.New("A freezes while it takes the lock, and Redis evicts the key if it exists.",
		"A 在加锁的过程中停顿了，恰好 Redis 内存不足，锁的 key（如果已创建）被淘汰。"),
	"write-idle": i18n.New("Nobody needs the lock for two hours between A and B.", "A 用完锁之后，过了两小时 B 才来加锁。"),
	"write-slow": i18n.New("A asks first, but its first request arrives after B's.", "A 先发起加锁，但它的第一个请求比 B 的晚到。"),
}

// harm describes an expectation that is not met, and returns the step that shows it.
func harm(run *trace.Trace, unmet runner.Outcome) (i18n.Text, int) {
	for _, v := range run.Violations() {
		if strings.Contains(unmet.Text, "["+v.Invariant+"]") {
			return violation(run, v), v.Step
		}
	}
	client, rest, _ := strings.Cut(unmet.Text, ".")
	verb := rest[:strings.IndexAny(rest, " .#")]
	e := lastCall(run, client, verbs.Of(verb))
	at := time.Duration(e.At)
	switch {
	case e.Kind != trace.KindReturn && verbs.Is(verb, verbs.Acquire):
		return i18n.Sprintf("%s is still waiting for the lock when the run ends.", "直到运行结束，%s 还在等锁。", client), run.Len()
	case e.Kind != trace.KindReturn && verbs.Has(verb, verbs.Works):
		return i18n.Sprintf("%s is still at work when the run ends.", "直到运行结束，%s 还在执行业务。", client), run.Len()
	case e.Kind != trace.KindReturn:
		return i18n.Sprintf("%s's call at %v has not returned when the run ends.",
			"%s 在 %v 发起的调用，直到运行结束都没有返回。", client, at), run.Len()
	case e.Outcome == "lost":
		return i18n.Sprintf("At %v, %s is told that its lock is lost.", "%v 时，%s 却被告知锁已丢失。", at, client), e.Step
	case e.Outcome == "not-acquired":
		return i18n.Sprintf("At %v, %s is refused, although nobody is at work.", "%v 时没有人在执行业务，%s 却加锁失败。", at, client), e.Step
	case e.Outcome != "ok":
		return i18n.Sprintf("At %v, %s's call fails.", "%v 时，%s 的调用出错了。", at, client), e.Step
	case verbs.Is(verb, verbs.Try):
		return i18n.Sprintf("%s's try should be refused at once, but it gets the lock at %v.",
			"%s 这次尝试本应立即失败，却在 %v 拿到了锁。", client, at), e.Step
	}
	return i18n.Sprintf("%s has to wait until %v.", "%s 一直等到 %v。", client, at), e.Step
}

// violation words a broken invariant with the names and numbers that the run has recorded for it.
func violation(run *trace.Trace, v trace.StepViolation) i18n.Text {
	at, args := time.Duration(run.Event(v.Step).At), v.Fact.Args()
	switch v.Fact.ID() {
	case "taken-away":
		return i18n.Sprintf("%v removes %v's lock.", "%v 删掉了 %v 的锁。", args[0], args[2])
	case "prolonged-by-other":
		return i18n.Sprintf("%v renews %v's lock.", "%v 给 %v 的锁续了期。", args[0], args[1])
	case "stale-write":
		if !strings.Contains(run.Event(v.Step).Text, " token ") {
			return i18n.Sprintf("%v has no token, and overwrites what %v has written.", "%v 没有 token，覆盖了 %v 写入的数据。", args[0], args[2])
		}
		return i18n.Sprintf("%v overwrites what %v, a later holder, has written.",
			"%v 覆盖了后来的持有者 %v 写入的数据。", args[0], args[2])
	}
	fact := i18n.New(v.Fact.In("en"), v.Fact.In("zh"))
	if work := lastCall(run, "A", verbs.Work); v.Invariant == "one-at-work" && work.Outcome == "lost" {
		return i18n.Sprintf("From %v on, %v. A is told only at %v.", "%v 时 %v，而 A 到 %v 才收到通知。",
			at, fact, time.Duration(work.At))
	}
	return i18n.Sprintf("%v.", "%v。", fact)
}

// lastCall returns the last event that begins or ends a client's verb, or else the last of the run.
func lastCall(run *trace.Trace, client string, verb *verbs.Verb) *trace.Event {
	for step := run.Len(); step > 0; step-- {
		if e := run.Event(step); e.Actor == client && verbs.Is(e.Act().Verb, verb) {
			return e
		}
	}
	return run.Event(run.Len())
}

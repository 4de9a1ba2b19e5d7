package scene

import (
	"cmp"
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// damages name what has happened when a rule breaks.
var damages = map[string]i18n.Text{
	"mutual-exclusion":    i18n.New("more than one holder", "持有者不止一个"),
	"one-at-work":         i18n.New("two at work at once", "两个客户端同在临界区"),
	"only-owner-releases": i18n.New("another's lock is taken away", "误删别人的锁"),
	"only-owner-renews":   i18n.New("another's lock is renewed", "续了别人的锁"),
	"eventual-release":    i18n.New("the lock is stuck", "锁一直不释放"),
	"no-stale-write":      i18n.New("a stale write", "旧持有者写入生效"),
	"no-oversell":         i18n.New("a value is too low", "数值低于下限"),
	"no-lost-update":      i18n.New("an update is lost", "更新丢失"),
	"no-duplicates":       i18n.New("a duplicate row", "出现重复记录"),
	"tokens-grow":         i18n.New("the token has not grown", "token 没有递增"),
	"no-forgotten-waiter": i18n.New("a free lock is not taken", "锁空闲却还在等"),
	"no-deadlock":         i18n.New("a deadlock", "死锁"),
	"no-long-wait":        i18n.New("a wait is too long", "等待过久"),
	"no-conflict-error":   i18n.New("a conflict ends in an error", "冲突导致报错"),
	"no-lost-sale":        i18n.New("a sale is lost", "有货却没卖出"),
	"no-orphan":           i18n.New("a lock that nobody uses", "锁占着却没人用"),
	"no-false-renewal":    i18n.New("a lost lock is renewed", "锁已丢失却还在续期"),
	"no-lost-lease":       i18n.New("the lease ends early", "业务没完锁就失效"),
	"no-herd":             i18n.New("a herd is woken", "羊群效应"),
	"fifo":                i18n.New("a waiter is overtaken", "有人插队"),
	"at-most-permits":     i18n.New("more holders than permits", "持有者多于许可"),
	"no-lost-permit":      i18n.New("a permit is lost", "许可泄漏"),
	"no-skipped-job":      i18n.New("nobody runs the job", "任务没人执行"),
	"nothing-left-behind": i18n.New("the lock is left behind", "锁没有释放"),
}

func damage(rule string) i18n.Text {
	return cmp.Or(damages[rule], clipf("%s is broken", "违反了 %s", rule))
}

// blame words a violation with the clients in some of its arguments. If the recording does not
// name them, it words the damage.
func blame(v trace.StepViolation, en, zh string, arguments ...int) i18n.Text {
	var clients []any
	for _, i := range arguments {
		if argument(v, i) == nil {
			return damage(v.Invariant)
		}
		clients = append(clients, both(argument(v, i)))
	}
	return clipf(en, zh, clients...)
}

const conflictRule = "no-conflict-error"

// conflictHeadline names the first of a scenario's own statements that has failed because of another client.
func conflictHeadline(m moment) Headline {
	h := Headline{Ask: i18n.New("Does a conflict end in an error?", "冲突会导致报错吗？")}
	side := Side{Tone: ToneTruth, Label: i18n.New("errors from conflicts", "冲突导致的报错"), Value: i18n.New("none", "无")}
	if v, broken := m.past.firstBroken(conflictRule); broken && v.Step <= m.world.Step {
		e := m.past.Trace.Event(v.Step)
		side = Side{
			Tone: ToneWrong, Label: clipf("%s's %s fails with", "%s 的 %s 失败", e.Actor, e.Act().Verb), Value: Plain(string(e.Outcome)),
		}
		h.Tone = ToneWrong
	}
	h.Sides = []Side{side}
	return h
}

// withBrokenRules keeps a headline from saying that all is well in an instant that breaks a
// rule. From the step that breaks it, a headline that does not show the damage names it.
func withBrokenRules(m moment, h Headline) Headline {
	last := min(m.past.Trace.StepBefore(m.world.At), horizon(m))
	violations := upTo(m.past.violations, last, func(v trace.StepViolation) int { return v.Step })
	if len(violations) == 0 || violations[len(violations)-1].At != m.world.At {
		return h
	}
	if h.Sign == SignAgree {
		h.Sign = SignUnsettled
	}
	if h.Tone == ToneGood {
		h.Tone = ToneQuiet
	}
	for i := range h.Sides {
		if h.Sides[i].Tone == ToneGood {
			h.Sides[i].Tone = ToneTruth
		}
	}
	broken := m.timeline.BrokenAt(m.world.Step)
	if len(broken) == 0 || h.alarms() {
		return h
	}
	if h.Sign == SignUnsettled {
		h.Sign = ""
	}
	h.Sides = append(slices.Clone(h.Sides[:min(len(h.Sides), 2)]), Side{
		Tone: ToneWrong, Label: i18n.New("but", "但是"), Value: damage(broken[0].Invariant),
	})
	for i := range h.Sides {
		h.Sides[i].Note = i18n.Text{}
	}
	if h.Sign == "" {
		h.Tone = ToneWrong
	}
	return h
}

package transcript

import (
	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// details returns the lines below a step: its changes to keys, owners and beliefs, and
// its violations.
func (t *transcript) details(e *trace.Event) []string {
	var out []string
	for _, c := range e.Changes {
		if e.Unreachable(c) {
			out = append(out, t.format("%s: %s is not reachable", "%s：%s 无法访问", c.Store, c.Key))
		} else {
			out = append(out, t.change(c))
		}
	}
	for _, c := range t.timeline.OwnerChanges(e.Step) {
		out = append(out, t.tally(e.Actor, c.Lock, &c.Tally))
	}
	for _, b := range e.Beliefs {
		out = append(out, t.belief(b))
	}
	for _, v := range e.Violations {
		out = append(out, t.violation(v))
	}
	return out
}

func (t *transcript) change(c trace.KeyChange) string {
	value := t.fact(c.Fact, c.Value)
	switch {
	case c.Deleted:
		return t.format("%s: %s is gone", "%s：%s 已不存在", c.Store, c.Key)
	case c.Store == c.Key && c.Seen > 0: // a resource, whose only key is itself
		return t.format("%s is now %s, the largest token accepted %d",
			"%s 现在是 %s，接受过的最大 token 是 %d", c.Key, value, c.Seen)
	case c.Store == c.Key:
		return t.format("%s is now %s", "%s 现在是 %s", c.Key, value)
	case c.Use == trace.ObjectRule:
		return t.format("%s: the query of %s returns %s", "%s：%s 的查询结果为 %s", c.Store, c.Key, value)
	case c.Expires == 0 && c.Session != "":
		return t.format("%s: %s = %s, as long as the session of %s",
			"%s：%s = %s，绑定 %s 的会话", c.Store, c.Key, value, c.Session)
	case c.Expires == 0 && c.Use == trace.ObjectData && c.Table != "":
		return t.format("%s: %s = %s", "%s：%s = %s", c.Store, c.Key, value)
	case c.Expires == 0:
		return t.format("%s: %s = %s, which does not expire", "%s：%s = %s，永不过期", c.Store, c.Key, value)
	}
	return t.format("%s: %s = %s, which expires at %s",
		"%s：%s = %s，%s 过期", c.Store, c.Key, value, trace.Instant(c.Expires))
}

func (t *transcript) belief(b trace.Belief) string {
	switch {
	case !b.Holds:
		return t.format("%s no longer believes it holds %s", "%s 不再认为自己持有 %s", b.Actor, b.Lock)
	case b.Until == 0:
		return t.format("%s believes it holds %s", "%s 以为自己持有 %s", b.Actor, b.Lock)
	}
	return t.format("%s believes it holds %s until %s",
		"%s 以为自己持有 %s，直到 %s", b.Actor, b.Lock, trace.Instant(b.Until))
}

func (t *transcript) violation(v trace.Violation) string {
	name := v.Invariant
	if title := syllabus.Invariant(name, t.opts.Lang); t.opts.Lang != i18n.English {
		name = title + "（" + name + "）"
	}
	return t.format("VIOLATION of %s: %s", "违反规则“%s”：%s", name, t.fact(v.Fact, v.Reason))
}

// tally says who owns a lock and, with several servers, by what majority.
func (t *transcript) tally(store, lock string, v *trace.Tally) string {
	owners := t.list(v.Owners)
	switch {
	case v.Silent():
		return t.format("%s: no server can say who owns %s", "%s：没有服务器能确定 %s 的持有者", store, lock)
	case len(v.Owners) > 1:
		return t.format("%s: %s belongs to %s together", "%s：%s 由 %s 共同持有", store, lock, owners)
	case v.Agree > 0:
		return t.format("%s: %s belongs to %s, by %d of %d servers",
			"%s：%s 由 %s 持有（%d/%d 台服务器）", store, lock, owners, v.Agree, v.Of)
	case owners != "":
		return t.format("%s: %s belongs to %s", "%s：%s 由 %s 持有", store, lock, owners)
	case len(v.Votes) > 0:
		var votes []string
		for _, vote := range v.Votes {
			votes = append(votes, t.format("%s has %d", "%s 有 %d 台", vote.Owner, vote.Servers))
		}
		if v.Down > 0 {
			votes = append(votes, t.format("%d down", "宕机 %d 台", v.Down))
		}
		return t.format("%s: no majority has %s; of %d servers %s",
			"%s：没有客户端在过半数的服务器上持有 %s；%d 台中 %s", store, lock, v.Of, t.list(votes))
	default:
		return t.format("%s: %s is free", "%s：%s 空闲", store, lock)
	}
}

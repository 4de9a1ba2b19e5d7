package search

import (
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// scene is the moment of a violation.
type scene struct {
	trace         *trace.Trace
	event         *trace.Event
	before, after trace.World
	bound         time.Duration
}

// harms words the violations of one lock by invariant. Each reports false if the scene
// does not concern that lock.
var harms = map[string]func(s *scene, lock string) (words, bool){
	"mutual-exclusion":    (*scene).twoHolders,
	"only-owner-releases": (*scene).removed,
	"only-owner-renews":   (*scene).prolonged,
	"eventual-release":    (*scene).neverFreed,
	"no-orphan":           (*scene).orphaned,
	"no-forgotten-waiter": (*scene).forgotten,
	"no-lost-permit":      (*scene).lostPermit,
	"no-stale-write":      (*scene).overwritten,
}

// harm says what goes wrong, and for whom.
func (f *Finding) harm() words {
	switch f.Verdict {
	case Panic:
		return say("the lock's code panics", "锁的代码发生 panic")
	case Leak:
		return say("the lock's code leaves something running", "锁的代码留下了未结束的任务")
	case Stuck:
		return say("the lock's code blocks or spins without letting time pass", "锁的代码阻塞或空转，虚拟时间无法前进")
	}
	v := f.Violation
	s := &scene{f.Trace, f.Trace.Event(v.Step), f.Trace.At(v.Step - 1), f.Trace.At(v.Step), scaleOf(f.Story.Base).bound}
	if describe := harms[v.Invariant]; describe != nil {
		for _, lock := range f.Story.Base.Scenario.Locks {
			if text, ok := describe(s, lock.Text); ok {
				return text
			}
		}
	}
	return recorded(v.Fact, v.Reason)
}

func (s *scene) twoHolders(lock string) (words, bool) {
	earlier := s.before.Believers(lock)
	joined := slices.DeleteFunc(s.after.Believers(lock), func(name string) bool { return slices.Contains(earlier, name) })
	if len(earlier) != 1 || len(joined) != 1 {
		return words{}, false
	}
	if s.after.Truth[lock].Owner == earlier[0] {
		return say("%v believes it has the lock although %v holds it", "%v 以为自己拿到了锁，其实锁在 %v 手里", joined[0], earlier[0]), true
	}
	return say("%v gets the lock while %v still believes it holds it", "%v 拿到了锁，而 %v 仍以为自己持有", joined[0], earlier[0]), true
}

// request names the request that the store executes.
func (s *scene) request() words {
	for e := range events(s.trace) {
		if e.Kind == trace.KindSend && e.Msg == s.event.Msg {
			return say("%v's %v", "%v 的 %v", e.Actor, commandOf(e))
		}
	}
	return words{s.event.Peer, s.event.Peer}
}

func (s *scene) removed(lock string) (words, bool) {
	before, after := s.before.Truth[lock], s.after.Truth[lock]
	if after.Owner == s.event.Peer {
		return say("%v takes the lock away from %v", "%v 抢走了 %v 的锁", s.request(), before.Owner), before != after
	}
	return say("%v removes %v's lock", "%v 删掉了 %v 的锁", s.request(), before.Owner), before != after
}

func (s *scene) prolonged(lock string) (words, bool) {
	touched := slices.ContainsFunc(s.event.Changes, func(c trace.KeyChange) bool { return c.Key == lock })
	owner := s.after.Truth[lock].Owner
	return say("%v extends %v's lease", "%v 延长了 %v 的租约", s.request(), owner), touched && owner != ""
}

func (s *scene) neverFreed(lock string) (words, bool) {
	owner, ok := s.after.Actor(s.after.Truth[lock].Owner)
	if !ok || !owner.Gone() && owner.State != trace.StateDone {
		return words{}, false
	}
	return say("%v still owns the lock %q %v after its last step%v", "%[1]v 结束 %[3]v 后仍占着锁 %[2]v%[4]v",
		owner.Name, lock, s.bound, s.blocked(lock)), true
}

func (s *scene) orphaned(lock string) (words, bool) {
	owner := s.after.Truth[lock].Owner
	return say("%v owns the lock %q for %v without knowing it%v", "%v 占着锁 %v 达 %v 却不自知%v", owner, lock, s.bound, s.blocked(lock)),
		owner != "" && !slices.Contains(s.after.Believers(lock), owner)
}

// blocked returns a clause about the clients that wait for a lock, if any do.
func (s *scene) blocked(lock string) words {
	switch waiters := s.waiters(lock); {
	case len(waiters) == 0:
		return words{}
	case slices.Contains(waiters, s.after.Truth[lock].Owner):
		return say(", waiting behind itself", "，还在等自己让出")
	default:
		return say(", which keeps %v waiting", "，%v 只能一直等", names(waiters))
	}
}

func (s *scene) waiters(lock string) []string {
	var out []string
	for _, a := range s.before.Actors {
		if a.Asks == lock && !a.Gone() {
			out = append(out, a.Name)
		}
	}
	return out
}

func (s *scene) forgotten(lock string) (words, bool) {
	waiters := s.waiters(lock)
	return say("the lock is free but keeps %v waiting", "%v 还在等一把已经空出来的锁", names(waiters)),
		len(waiters) > 0 && s.before.Truth[lock].Owner == ""
}

func (s *scene) lostPermit(lock string) (words, bool) {
	waiters := s.waiters(lock)
	return say("a permit that nobody holds keeps %v waiting for %v", "%v 为一个无人持有的许可等了 %v", names(waiters), s.bound), len(waiters) > 0
}

func (s *scene) overwritten(string) (words, bool) {
	stale := s.event.Write
	for step := s.event.Step - 1; step > 0 && stale != nil && !stale.Adds; step-- {
		e := s.trace.Event(step)
		if e.Write == nil || !e.Write.Accepted || e.Write.Name != stale.Name || e.Peer == s.event.Peer {
			continue
		}
		if stale.Token != 0 && stale.Token == e.Write.Token {
			return say("%v overwrites %v's newer data, using %[2]v's token", "%v 用 %v 的令牌覆盖了 %[2]v 更新的数据", s.event.Peer, e.Peer), true
		}
		return say("%v overwrites %v's newer data", "%v 覆盖了 %v 更新的数据", s.event.Peer, e.Peer), true
	}
	return words{}, false
}

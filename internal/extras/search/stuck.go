package search

import (
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/story"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// noLongWait is the invariant that names a waiter which never gets through.
const noLongWait = "no-long-wait"

// stuckWait is a wait for a lock that nobody is going to release.
type stuckWait struct {
	client   string
	blockers []string // empty if a real server does not name them
	circular bool     // a blocker waits too
	// since is the step that begins the wait. length is the time until its timeout, or 0 if it has none.
	since  *trace.Event
	length time.Duration
}

// stuckWait returns a statement that times out behind clients with no steps left, or else a wait that
// outlasts all other activity. It returns nil if there is neither.
func (o Outcome) stuckWait() *stuckWait {
	header := o.Trace.Header()
	world := header.Start()
	waits := map[string]*stuckWait{} // by client
	var progress int64               // the last time at which a step has ended or an owner has changed
	for e := range events(o.Trace) {
		world.Apply(e)
		if e.Kind == trace.KindReturn || len(e.Truths) > 0 {
			progress = e.At
		}
		if e.Asks != nil && *e.Asks != "" {
			waits[e.Actor] = &stuckWait{client: e.Actor, since: e}
		}
		for _, s := range e.Sessions {
			w := waits[s.Actor]
			switch {
			case s.Waits != "" && w == nil:
				waits[s.Actor] = &stuckWait{client: s.Actor, blockers: clientsOf(s.For), since: e}
			case s.Waits != "":
				w.blockers = clientsOf(s.For)
			case w != nil && e.Kind == trace.KindExec && e.Peer == s.Actor && w.timesOut(&world, e):
				w.length = time.Duration(e.At - w.since.At)
				return w
			}
		}
		if e.Kind == trace.KindReturn {
			delete(waits, e.Actor)
		}
	}
	waiters := world.Waiters()
	busy := func(a trace.ActorView) bool { return a.Unfinished() && !slices.Contains(waiters, a.Name) }
	mayExpire := o.endless && o.end()-time.Duration(progress) <= scaleOf(o.Story.Base).recovery()
	if mayExpire || slices.ContainsFunc(world.Actors, busy) {
		return nil
	}
	for _, name := range waiters {
		w := waits[name]
		if w == nil {
			continue
		}
		if a, _ := world.Actor(name); a.Asks != "" {
			w.blockers = world.Believers(a.Asks)
			if len(w.blockers) == 0 { // the lock or its store is to blame
				continue
			}
		}
		w.circular = slices.ContainsFunc(w.blockers, func(b string) bool { return slices.Contains(waiters, b) })
		return w
	}
	return nil
}

// timesOut reports whether the answer e ends the wait in vain, while the blockers live on with no steps left.
func (w *stuckWait) timesOut(world *trace.World, e *trace.Event) bool {
	active := func(name string) bool {
		a, ok := world.Actor(name)
		return !ok || a.State != trace.StateDone
	}
	return refuses(e) && e.At > w.since.At && len(w.blockers) > 0 && !slices.ContainsFunc(w.blockers, active)
}

// clientsOf returns the clients of sessions such as A and A/2.
func clientsOf(sessions []string) (out []string) {
	for _, session := range sessions {
		if client, _, _ := strings.Cut(session, "/"); client != trace.AndMore {
			out = append(out, client)
		}
	}
	return slicex.Unique(out)
}

// harm says who waits for whom.
func (w *stuckWait) harm() i18n.Text {
	blockers := names(w.blockers)
	switch {
	case len(w.blockers) == 0:
		return i18n.Sprintf("%v waits for ever", "%v 永远等不到锁", w.client)
	case slices.Equal(w.blockers, []string{w.client}):
		return i18n.Sprintf("%v waits for ever for a lock that it holds itself", "%v 永远在等自己持有的锁", w.client)
	case w.circular:
		return i18n.Sprintf("%v waits for ever behind %v, which waits too", "%v 永远在等 %v，而对方也在等", w.client, blockers)
	case w.length > 0:
		return i18n.Sprintf("%v waits in vain for %v, because %v has finished without unlocking",
			"%v 白等了 %v，因为 %v 已经结束，却没有释放锁", w.client, w.length, blockers)
	}
	return i18n.Sprintf("%v waits for ever, because %v has finished without unlocking",
		"%v 永远等不到锁，因为 %v 已经结束，却没有释放锁", w.client, blockers)
}

// checked returns the story with an invariant and a bound that the wait breaks, so that its file shows the harm.
func (w *stuckWait) checked(st story.Story) story.Story {
	st = rewritten(st, func(sc *script.Scenario) { sc.Checks = []script.Word{{Text: noLongWait}} })
	if w.length > 0 && w.length < scaleOf(st.Base).bound {
		return withTime(st, "bound", w.length)
	}
	return st
}

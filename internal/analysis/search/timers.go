package search

import (
	"slices"

	"github.com/lockstep-sim/lockstep/sim/story"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// releaseMeetsRenewal ends the holder's work around each request of its first renewal.
func releaseMeetsRenewal(w *Workload, _ map[requestKind]bool) (out []trial) {
	seen := map[requestKind]bool{}
	for _, r := range w.firstRound() {
		if r.call == Hold && !seen[r.requestKind] {
			seen[r.requestKind] = true
			out = append(out, meetings(w.Story, "first", r)...)
		}
	}
	return out
}

// timeoutMeetsRetry ends the waiter's patience around the first request that finds the lock free.
func timeoutMeetsRetry(w *Workload, _ map[requestKind]bool) []trial {
	release := firstEvent(w.Trace, func(e *trace.Event) bool { return begins(e, Release) })
	if release == nil {
		return nil
	}
	var retries []request
	for _, r := range w.firstRound() {
		if r.client == w.tested && r.call == Acquire && int64(r.sent) >= release.At {
			retries = append(retries, r)
		}
	}
	if len(retries) == 0 {
		return nil
	}
	// In a queue, the waiter only reads that its turn has come.
	winner := max(0, slices.IndexFunc(retries, func(r request) bool { return r.writes }))
	return meetings(w.Story, "patience", retries[winner])
}

// meetings ends a step, whose length is the parameter, just before a request of the lock's timer, with
// it, and while it is in flight. The client then asks again at once, or rests.
func meetings(base story.Story, param string, r request) (out []trial) {
	latency, due := scaleOf(base.Base).latency, r.sent-r.began
	if due <= latency { // the request follows the call, and no timer
		return nil
	}
	inFlight := withTime(base, param, due+latency)
	for _, st := range []story.Story{
		withTime(base, param, due-latency),
		withTime(base, param, due),
		inFlight,
		inFlight.With(r.fault(story.Delay, false, briefDelay)),
		inFlight.With(r.fault(story.Delay, true, briefDelay)),
	} {
		out = append(out, trialOf(resting(st, r.sent)), trialOf(askingAgain(st, r.sent-latency)))
	}
	return out
}

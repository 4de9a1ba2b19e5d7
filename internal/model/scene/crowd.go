package scene

import (
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/internal/model/timeline"
)

const (
	maxClients     = 12 // up to this many have a lane each
	maxIndividuals = 4  // of more, these keep their lanes,
	maxExamples    = 2  // and so many of the others
	crowdSamples   = 50 // steps that a crowd gets over a whole run, besides those that matter
)

// Crowd counts the clients that share a lane. Those with a lane of their own are left out.
type Crowd struct {
	Size    int         `json:"size"`
	Waiting Track[int]  `json:"waiting"`
	Woken   Track[int]  `json:"woken"` // in the instant
	Herd    Track[bool] `json:"herd"`  // the instant's wake-ups break a rule
}

func (b *builder) followCrowd() {
	waiting, woken := 0, 0
	for _, actor := range b.members {
		a := &b.world.Actors[actor]
		if !a.Gone() && (a.Asks != "" || a.Performs("await") || b.tracker.blocked[a.Name]) {
			waiting++
		}
		if b.tracker.woken[a.Name] {
			woken++
		}
	}
	b.Crowd.Waiting.Set(b.step, waiting)
	b.Crowd.Woken.Set(b.step, woken)
	b.Crowd.Herd.Set(b.step, woken > 0 && b.wakeTone() == ToneWrong)
}

// folded returns the clients that share one lane, in header order.
func folded(tl *timeline.Timeline) []int {
	individuals, crowd := tl.Crowd()
	if len(individuals)+len(crowd) <= maxClients {
		return nil
	}
	crowd = append(crowd, individuals[min(len(individuals), maxIndividuals):]...)
	slices.Sort(crowd)
	return crowd[maxExamples:]
}

func (b *builder) inCrowd(name string) bool { return b.crowd != None && b.laneOf(name) == b.crowd }

// kept returns the events that become steps. Of a crowd's events it keeps the required ones,
// changes of owner, and the last of an instant that wakes clients, borders on a pause, or
// is due as a sample.
func (b *builder) kept(required map[int]bool) map[int]bool {
	const pause = int64(20 * time.Millisecond)
	kept := map[int]bool{}
	last, notable := 0, false
	for event, n := 1, b.timeline.Len(); event <= n; event++ {
		e := b.timeline.Trace.Event(event)
		gap := b.timeline.GapBefore(event + 1)
		notable = notable || e.Wake || b.timeline.GapBefore(event) >= pause
		sample := gap >= pause || gap > 0 && (notable || event-last > n/crowdSamples)
		ownLanes := !b.inCrowd(e.Actor) && !b.inCrowd(e.Peer)
		if ownLanes || sample || required[event] || event == n || len(b.timeline.OwnerChanges(event)) > 0 {
			kept[event], last, notable = true, event, false
		}
	}
	return kept
}

package sentence

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// owners says who owns a lock after a step that changes it, or fails to.
func (t *teller) owners() (sentences []string) {
	for _, c := range t.OwnerChanges(t.e.Step) {
		lock := t.say(theLock)
		if len(t.Locks) > 1 {
			lock = c.Lock
		}
		switch v := c.Tally; {
		case v.Silent():
		case len(v.Owners) > 0:
			sentences = append(sentences, t.say(nowOwned, lock, some(v.Owners)))
		case len(v.Votes) > 0:
			sentences = append(sentences, t.say(nowNoMajority))
		default:
			sentences = append(sentences, t.say(nowFree, lock))
		}
	}
	owners := t.Tally(t.e.Step).Owners
	if sentences == nil && t.e.Kind == trace.KindExec && len(t.Locks) == 1 && len(owners) > 0 &&
		!slices.Contains(owners, t.e.Peer) && slices.Contains(t.Stores, t.e.Actor) {
		sentences = append(sentences, t.say(stillOwned, some(owners)))
	}
	return sentences
}

// contradiction explains how a client's belief begins to contradict the stores.
func (t *teller) contradiction(actor int) string {
	name := t.Header.Actors[actor].Name
	works := t.State(t.e.Step, actor).Holder == timeline.HolderUnleased
	switch {
	case works && slices.Contains(t.Tally(t.e.Step).Owners, name):
		return t.say(worksOnEarly, name)
	case works:
		return t.say(worksOn, name)
	case t.Superseded(t.e.Step, actor):
		lease, _ := t.Lease(t.e.Step, actor)
		return t.say(reliesOnOld, name, lease.Grant, t.Tally(t.e.Step).Grant)
	case timeline.Granted(t.e, name):
		return t.say(wrongAtOnce, name)
	}
	return t.say(stillThinks, name)
}

func some(names []string) string {
	if len(names) <= maxNamed {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s +%d", strings.Join(names[:maxNamed], ", "), len(names)-maxNamed)
}

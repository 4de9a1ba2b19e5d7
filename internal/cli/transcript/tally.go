package transcript

import (
	"fmt"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// tally says who owns a lock and, with several servers, by what majority.
func (t *transcript) tally(store, lock string, v *trace.Tally) string {
	w, owners := t.words, strings.Join(v.Owners, t.words.comma)
	switch {
	case v.Silent():
		return fmt.Sprintf(w.unknown, store, lock)
	case len(v.Owners) > 1:
		return fmt.Sprintf(w.shared, store, lock, owners)
	case v.Agree > 0:
		return fmt.Sprintf(w.majority, store, lock, owners, v.Agree, v.Of)
	case owners != "":
		return fmt.Sprintf(w.owned, store, lock, owners)
	case len(v.Votes) > 0:
		var votes []string
		for _, o := range v.Votes {
			votes = append(votes, fmt.Sprintf(w.has, o.Owner, o.Servers))
		}
		if v.Down > 0 {
			votes = append(votes, fmt.Sprintf(w.down, v.Down))
		}
		return fmt.Sprintf(w.noMajority, store, lock, v.Of, strings.Join(votes, w.comma))
	default:
		return fmt.Sprintf(w.free, store, lock)
	}
}

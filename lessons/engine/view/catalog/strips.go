package catalog

import "github.com/lockstep-sim/lockstep/base/i18n"

// NoProof is the warning below a duel's strips, since a strip without a failure looks like a guarantee.
var NoProof = i18n.New("Surviving these runs is no proof that a lock is safe.", "这些场景没出错，并不能证明锁是安全的。")

// Strip is a row of the table that sums up a duel. It shows one version of the lock, with a cell for each
// position of the dial.
type Strip struct {
	*Round
	Patch   int     // an index into [Activities.Patches], or -1 for the unpatched lock
	Verdict Verdict // StaysRight for the right patch, GoesWrong for a wrong one, and Unjudged for the unpatched lock
}

// Strips returns the rows of the table: the unpatched lock, the wrong patches, and then the right one.
func (m *Activities) Strips() []Strip {
	strips := []Strip{{Round: m.Attack(), Patch: -1, Verdict: Unjudged}}
	var right []Strip
	for i, p := range m.Patches {
		if p.Right {
			right = append(right, Strip{m.Rounds[p.LastRound()], i, StaysRight})
		} else {
			strips = append(strips, Strip{m.Rounds[p.LastRound()], i, GoesWrong})
		}
	}
	return append(strips, right...)
}

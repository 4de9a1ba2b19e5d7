package catalog

import (
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
)

// NoProof is the warning below a duel's strips, since a strip without a failure looks like a guarantee.
var NoProof = i18n.New("Surviving these runs is no proof that a lock is safe.", "这些场景没出错，并不能证明锁是安全的。")

// Strip is a row of the table that sums up a duel. It shows one attack on one version of the lock,
// with a cell for each position of the dial.
type Strip struct {
	*Round
	Patch int // an index into [Activities.Patches], or -1 for the unpatched lock
	// Verdict is StaysRight for the right patch, GoesWrong for the attack that exposes a wrong patch,
	// and otherwise Unjudged.
	Verdict Verdict
	Second  bool // the attack is the second one, which has a dial of its own
}

// Strips returns the rows of the table: the unpatched lock, the patches under the learner's attack, and
// then the patches under the second attack. A duel has a second attack if a wrong patch survives the first,
// as "GET, then DEL" does in redis/02.
func (m *Activities) Strips() []Strip {
	unpatched := Strip{Round: m.Attack(), Patch: -1, Verdict: Unjudged}
	return slices.Concat([]Strip{unpatched}, m.patchStrips(0), m.patchStrips(1))
}

// patchStrips returns a strip for each patch that faces an attack, which is an index into [Patch.Rounds].
// The right patch comes last, as the conclusion.
func (m *Activities) patchStrips(attack int) []Strip {
	var wrong, right []Strip
	for i, p := range m.Patches {
		if attack >= len(p.Rounds) {
			continue
		}
		s := Strip{Round: m.Rounds[p.Rounds[attack]], Patch: i, Verdict: Unjudged, Second: attack > 0}
		if p.Right {
			s.Verdict = StaysRight
			right = append(right, s)
			continue
		}
		if s.Name == p.LastRound() {
			s.Verdict = GoesWrong
		}
		wrong = append(wrong, s)
	}
	return append(wrong, right...)
}

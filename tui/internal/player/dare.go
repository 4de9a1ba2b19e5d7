package player

import (
	"cmp"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

var (
	textDare     = i18n.New("Your turn: press w to add a fault.", "轮到你了：按 w，挑一个故障试试。")
	textYouBroke = i18n.New("You broke it: %s", "被你攻破了：%s")
)

// dare returns the lesson's texts for its invitation. A library need not have any.
func (p *Player) dare() catalog.Dare {
	if lib, ok := p.app.Library.(catalog.Suggester); ok {
		return lib.Dare(p.lesson.ID)
	}
	return catalog.Dare{}
}

// dares reports whether the screen is an ending that invites the user to break the fix.
func (p *Player) dares() bool {
	all := p.route()
	return p.lesson.BreakAt != "" && p.atEnd() && p.needsLab().IsZero() && p.nextVariant() == "" &&
		len(all) > 0 && p.variant == all[len(all)-1]
}

// dareRemark returns the invitation, or the praise for having met it.
func (p *Player) dareRemark() string {
	if p.app.Progress.Lesson(p.lesson.ID).Broke {
		return p.dare().Met.In(p.app.Lang)
	}
	return cmp.Or(p.dare().Invitation, textDare).In(p.app.Lang)
}

// takeDare goes from the ending, where nothing is left to change, to the lesson's mark.
func (p *Player) takeDare() {
	for _, m := range p.run.Trace.Marks() {
		if m.Name == p.lesson.BreakAt {
			p.MoveTo(m.Step)
			p.origin.fromEnding = true
		}
	}
}

// metDare reports whether the shown change gives the lock of the invitation two holders.
func (p *Player) metDare() bool {
	return p.lesson.BreakAt != "" && p.brokeFix() &&
		slices.ContainsFunc(p.run.Trace.Violations(), func(v trace.StepViolation) bool { return v.Invariant == "mutual-exclusion" })
}

// brokeFix reports whether the shown change breaks a variant that does not go wrong by itself.
func (p *Player) brokeFix() bool {
	base, _ := catalog.FindVariant(p.lesson, p.run.setup.Variant)
	return p.run.trial != nil && p.run.trial.Breaks && (base.Verdict == catalog.StaysRight || base.Verdict == catalog.DataRight)
}

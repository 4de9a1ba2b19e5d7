package page

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
)

// halt is a [route.Halt] in the steps of a scene.
type halt struct {
	Step int `json:"step"`
	Asks int `json:"asks,omitempty"` // an index into the run's questions, from 1
}

// ending is the point of the lesson, with the text that sums it up.
type ending struct {
	scene.Ending
	Summary i18n.Text   `json:"summary"`          // HTML
	Charts  []i18n.Text `json:"charts,omitempty"` // HTML: one in place of the table, or one for each outcome in place of its run
	// The runs of the outcomes share Scale. Without one, all but the first show OtherScale.
	Scale      *layout.Ruler `json:"scale,omitempty"`
	OtherScale i18n.Text     `json:"otherScale,omitzero"`
}

// addHalts lays out the dark button's way through a variant. The route enters it after the
// variant before, which may be nil. A reader who enters earlier also meets the earlier halts.
func (d *variantData) addHalts(before *variantData) {
	questions, opening := catalog.TextIn(d.recording, i18n.English).Predictions, 0
	run := route.Recorded{Recording: d.recording, Timeline: d.timeline}
	if before != nil {
		opening = route.Opening(run, route.Recorded{Recording: before.recording, Timeline: before.timeline})
	}
	d.Opening = d.StepUpTo(opening)
	early := slices.DeleteFunc(route.Halts(run, questions, 0), func(h route.Halt) bool { return h.Step >= opening })
	for _, h := range slices.Concat(early, route.Halts(run, questions, opening)) {
		at := halt{Step: d.StepUpTo(h.Step)}
		for i := range questions {
			if h.Asks == &questions[i] {
				at = halt{d.Questions[i].Step - 1, i + 1}
			}
		}
		d.Halts = append(d.Halts, at)
	}
	if !d.Summary.IsZero() { // shown at the last step
		d.Halts = append(d.Halts, halt{Step: len(d.Steps) - 1})
	}
	d.Halts = slices.Compact(d.Halts)
}

// addRoute adds the halts of the lesson's own variants, and its ending.
func (p *Page) addRoute(names []string) {
	var played []scene.Played
	before := map[*variantData]*variantData{}
	var last *variantData
	for _, name := range names {
		d := p.variant(name)
		before[d], last = last, d
		p.lesson.Route = append(p.lesson.Route, d.Name)
		played = append(played, scene.Played{Variant: catalog.Variant{Name: d.Name, Verdict: d.Verdict}, Recording: d.recording, Run: d.Run})
	}
	e := scene.EndingOf(played)
	p.lesson.Ending = ending{Ending: e, Summary: last.Summary, Charts: p.chartsOf(e)}
	p.addEndingScale()
	for _, d := range p.variants {
		if d.Summary == p.lesson.Ending.Summary {
			d.Summary = i18n.Text{}
		}
		d.addHalts(before[d])
	}
	summary, offer := &p.lesson.Ending.Summary, p.source.realOffer()
	summary.En, summary.Zh = summary.En+offer.En, summary.Zh+offer.Zh
}

// addEndingScale chooses the scale of an ending that draws its runs.
func (p *Page) addEndingScale() {
	e := &p.lesson.Ending
	if e.Table != nil || e.Charts != nil {
		return
	}
	var rulers []layout.Ruler
	for _, o := range e.Outcomes {
		rulers = append(rulers, layout.Of(p.variant(o.Variant).Run).Ruler(o.Step))
	}
	if e.Scale = layout.CommonRuler(rulers); e.Scale == nil {
		e.OtherScale = layout.OtherScale
	}
}

package runscreen

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/tui/internal/card"
	"github.com/lockstep-sim/lockstep/tui/internal/figure"
)

// Sizes in cells.
const (
	tallScreen = 30 // rows from which the figure has a ruler and thick bars
	leastCard  = 5  // rows of a card that is read page by page
	crowdRows  = 8  // rows that a crowd gets before the others get gaps
	codeRows   = 9  // rows that a tall screen keeps for the code under the card
)

// level is a way to divide the rows of the screen.
type level struct {
	density figure.Density
	form    card.Form // in which the longest card must fit
	padded  bool      // empty rows inside the card's borders
	cramped bool      // no empty rows around the headline
	paged   bool      // long cards get several pages
}

// levels lists the layouts from the roomiest down.
var levels = []level{
	{density: figure.Thick, padded: true},
	{density: figure.Thick},
	{density: figure.Ruled},
	{density: figure.Spaced, padded: true},
	{density: figure.Spaced},
	{density: figure.Spaced, form: card.Dense},
	{density: figure.Spaced, form: card.Dense, cramped: true},
	{density: figure.Tight, form: card.Dense},
	{density: figure.Tight, form: card.Dense, cramped: true},
	{density: figure.Tight, form: card.Brief, cramped: true},
	{density: figure.Tight, form: card.Brief, cramped: true, paged: true},
}

// top returns the figure's first row.
func (l level) top() int {
	switch {
	case l.cramped:
		return 2
	case l.density == figure.Thick:
		return 6
	}
	return 4
}

// gap returns the number of rows between the figure and the card.
func (l level) gap() int {
	if l.form == card.Whole {
		return 1
	}
	return 0
}

// heights holds the height of a run's longest card in each form.
type heights [card.Brief + 1]int

// layout is fixed for a run and a size, so that going on moves nothing.
type layout struct {
	level
	figure *figure.Figure // nil if the run has no scene, or its rows do not fit
	cards  heights
}

// layoutOf returns a variant's layout. The route's loaded variants with as many rows share
// their level, and their columns up to the first difference. An own variant follows its origin.
func (v *View) layoutOf(variant Variant) *layout {
	key := layoutKey{variant.Run, v.mainWidth()}
	if l := v.cache().layouts[key]; l != nil {
		return l
	}
	l := &layout{cards: v.longestCard(variant)}
	v.Cache.layouts[key] = l
	run := variant.Run.Scene
	if run == nil || key.width < figure.MinWidth {
		return l
	}
	o := figure.Options{Theme: v.Theme, Lang: v.Lang, Width: key.width}
	first := slices.IndexFunc(v.Route, variant.alike)
	if origin := v.onRoute(variant.Origin); origin >= 0 && variant.alike(v.Route[origin]) {
		first = origin
	}
	if first >= 0 && v.Route[first].Run != variant.Run {
		like := v.layoutOf(v.Route[first])
		o.Alike = like.figure
		l.cards.include(like.cards)
	} else if first >= 0 {
		for _, other := range v.Route[first+1:] {
			if variant.alike(other) {
				l.cards.include(v.longestCard(other))
			}
		}
	}
	for _, l.level = range levels {
		if spare, ok := v.spareRows(variant.Run, l); ok {
			o.Density, o.Spare = l.density, spare
			l.figure = figure.New(run, o)
			break
		}
	}
	return l
}

// alike reports whether another variant is loaded and has as many rows.
func (v Variant) alike(other Variant) bool {
	return other.Run != nil && other.Run.Scene != nil && len(other.Run.Scene.Lanes) == len(v.Run.Scene.Lanes) &&
		(other.Run.Scene.Crowd == nil) == (v.Run.Scene.Crowd == nil)
}

// spareRows returns the rows that the figure may take beyond its height, and whether l fits.
func (v *View) spareRows(run *Prepared, l *layout) (spare int, fits bool) {
	need := l.cards[l.form]
	if l.paged {
		need = min(need, leastCard)
	}
	spare = v.Height - 1 - l.top() - figure.Height(run.Scene, l.density) - l.gap() - need
	tall := v.Height >= tallScreen
	if l.padded {
		spare -= 2
	}
	switch {
	case l.density > figure.Spaced && !tall:
		return 0, false
	case run.Scene.Crowd != nil:
		return spare, spare >= crowdRows || spare >= 0 && l.density == figure.Tight
	case tall && len(v.Route) > 1:
		return max(spare-codeRows, 0), spare >= codeRows || spare >= 0 && !l.padded
	}
	return spare, spare >= 0
}

func (h *heights) include(other heights) {
	for form := range h {
		h[form] = max(h[form], other[form])
	}
}

// maxMeasured limits the cards that a layout looks at. A changed run can have hundreds of stops.
const maxMeasured = 40

// longestCard measures the cards of a variant's halts, each with its longest verdict. The
// opening does without empty and extra rows, so that it does not cramp all later cards.
func (v *View) longestCard(variant Variant) (h heights) {
	sample := View{Theme: v.Theme, Lang: v.Lang, Lesson: v.Lesson, Route: v.Route, Shown: variant, Setting: v.Setting, Guesses: map[int]int{}}
	questions := sample.text().Predictions
	for _, q := range questions {
		sample.Guesses[q.Event] = longestWrongChoice(&q)
	}
	halts := route.Halts(variant.Run.OnRoute(), questions, 0)
	for _, halt := range halts[:min(len(halts), maxMeasured)] {
		sample.Step, sample.Question = halt.Step, halt.Asks
		c := sample.story(v.mainWidth() - 2)
		for form := card.Whole; form <= card.Brief; form++ {
			if halt == (route.Halt{}) {
				h[form] = c.Height(card.Brief)
			} else {
				h[form] = max(h[form], c.Height(form))
			}
		}
	}
	return h
}

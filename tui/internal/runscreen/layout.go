package runscreen

import (
	"slices"

	model "github.com/lockstep-sim/lockstep/internal/model/layout"

	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/tui/internal/card"
	"github.com/lockstep-sim/lockstep/tui/internal/figure"
)

// Sizes in cells.
const (
	tallScreen = 30 // rows from which the figure has a ruler and thick bars
	codeScreen = 36 // rows from which the code's difference has room under the card
	leastCard  = 5  // rows of a card that is read page by page
	usualCard  = 6
	tallCard   = 8 // on a tall screen
	crowdRows  = 8 // rows that a crowd gets before the others get gaps
)

// level is a way to fill the rows above the card.
type level struct {
	density figure.Density
	cramped bool // no empty rows around the headline
}

// levels lists them from the roomiest down.
var levels = []level{
	{density: figure.Thick},
	{density: figure.Ruled},
	{density: figure.Spaced},
	{density: figure.Spaced, cramped: true},
	{density: figure.Tight},
	{density: figure.Tight, cramped: true},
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

// seat is the card's place.
type seat struct{ row, rows int }

// seats returns the places for a card that needs so many rows, the best first. That one depends
// only on the screen, unless the card is longer than usual, so it is the same in most lessons.
func (v *View) seats(need int) (all []seat) {
	bottom, usual := v.Height-1, max(need, usualCard)
	if v.Height >= tallScreen {
		usual = max(need, tallCard)
	}
	if v.Height >= codeScreen {
		all = append(all, seat{bottom - v.Height/4 - usual, usual})
	}
	least := min(need, leastCard)
	return append(all, seat{bottom - usual, usual}, seat{bottom - need, need}, seat{bottom - least, least})
}

// heights holds the height of a run's longest card in each form.
type heights [card.Brief + 1]int

// layout is fixed for a run and a size, so that going on moves nothing.
type layout struct {
	level
	seat   seat
	figure *figure.Figure // nil if the run has no scene, or its rows do not fit
	cards  heights
}

// layoutOf returns a variant's layout. The route's loaded variants share the card's size. Those
// with as many rows share their columns up to the first difference, and an own variant follows its origin.
func (v *View) layoutOf(variant Variant) *layout {
	key := layoutKey{variant.Run, v.mainWidth(), v.Setting}
	if l := v.cache().layouts[key]; l != nil {
		return l
	}
	l := &layout{cards: v.longestCard(variant)}
	v.Cache.layouts[key] = l
	for _, other := range v.Route {
		if other.Run != nil {
			l.cards.include(v.longestCard(other))
		}
	}
	if variant.Run.Scene == nil || key.width < figure.MinWidth {
		return l
	}
	o := figure.Options{Theme: v.Theme, Lang: v.Lang, Width: key.width, Apart: v.placeSteps()}
	if v.choosing() && v.Move.HideCauses {
		o.Without = []model.Kind{model.KindGauge, model.KindWatch}
	}
	first := slices.IndexFunc(v.Route, variant.alike)
	if origin := v.onRoute(variant.Origin); origin >= 0 && variant.alike(v.Route[origin]) {
		first = origin
	}
	if first >= 0 && v.Route[first].Run != variant.Run {
		o.Alike = v.layoutOf(v.Route[first]).figure
	}
	for _, l.seat = range v.seats(l.cards[card.Brief]) {
		for _, l.level = range levels {
			if spare, ok := v.spareRows(variant.Run, l); ok {
				o.Density, o.Spare = l.density, spare
				l.figure = figure.New(variant.Run.Layout, o)
				return l
			}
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
	spare = l.seat.row - l.top() - figure.Height(run.Layout, figure.Options{Density: l.density})
	canMove := l.seat.row+l.seat.rows < v.Height-1 && v.Number == "" // in the course, the card keeps its place
	switch {
	case l.density > figure.Spaced && v.Height < tallScreen, l.density == figure.Tight && canMove:
		return 0, false
	case run.Scene.Crowd != nil && l.density != figure.Tight:
		return spare, spare >= crowdRows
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
// opening is the one that the route shows. It does without empty and extra rows, so that it does
// not cramp all later cards.
func (v *View) longestCard(variant Variant) heights {
	if v.Move != nil {
		return heights{moveCardRows, moveCardRows, moveCardRows - 1}
	}
	key := layoutKey{variant.Run, v.mainWidth(), v.Setting}
	h, measured := v.cache().cards[key]
	if measured {
		return h
	}
	sample := View{Theme: v.Theme, Lang: v.Lang, Lesson: v.Lesson, Route: v.Route, Shown: variant, Setting: v.Setting, Guesses: map[int]int{}}
	questions := sample.text().Predictions
	for _, q := range questions {
		sample.Guesses[q.Event] = longestWrongChoice(&q)
	}
	halts := route.Halts(variant.Run.OnRoute(), questions, 0)
	if v.AllStops { // a training also votes on the asides
		halts = route.Merge(route.Stops(variant.Run.Timeline, questions, 0), questions)
	}
	for _, halt := range halts[:min(len(halts), maxMeasured)] {
		sample.Step, sample.Question = halt.Step, halt.Asks
		sample.Follows = halt == (route.Halt{}) && sample.before() != nil
		c := sample.story(v.mainWidth() - 2)
		for form := card.Whole; form <= card.Brief; form++ {
			if halt == (route.Halt{}) {
				h[form] = c.Height(card.Brief)
			} else {
				h[form] = max(h[form], c.Height(form))
			}
		}
	}
	v.Cache.cards[key] = h
	return h
}

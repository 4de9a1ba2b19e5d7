package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

// Played is a variant with its run.
type Played struct {
	catalog.Variant
	Recording *catalog.Recording
	Run       *Run
}

// Ending is the point of a lesson, shown after the last variant of its route.
type Ending struct {
	Ask i18n.Text `json:"ask"`
	// Outcomes answer Ask: the wrong variant and then the fix. A route without such a pair
	// gives the two variants that are best compared, or its only one.
	Outcomes []Outcome `json:"outcomes"`
	// Table, unless it is nil, is shown instead of the outcomes.
	Table *Table `json:"table,omitempty"`
}

// Outcome is one variant's answer to the question of an ending.
type Outcome struct {
	Variant string `json:"variant"`
	Step    int    `json:"step"`   // of its run: the moment to draw
	Answer  Side   `json:"answer"` // its tone is ToneGood, ToneWrong or ToneQuiet
}

// Table compares the variants of a lesson.
type Table struct {
	Columns []i18n.Text `json:"columns"` // the first is that of the rows' names
	Rows    [][]Chip    `json:"rows"`    // a cell for each column
}

// EndingOf returns the ending of a route, given its variants in order, at least one.
func EndingOf(route []Played) Ending {
	wrong := max(slices.IndexFunc(route, func(p Played) bool { return p.Verdict == catalog.GoesWrong }), 0)
	e := Ending{}
	for _, i := range slices.Compact([]int{wrong, len(route) - 1}) {
		run := route[i].Run
		step := len(run.Steps) - 1
		if n := len(run.Questions); n > 0 {
			step = run.Questions[n-1].AnswerStep
		}
		h := run.Headlines[run.Steps[step].Headline]
		e.Ask, e.Outcomes = h.Ask, append(e.Outcomes, Outcome{route[i].Name, step, h.Sides[0]})
	}
	return e
}

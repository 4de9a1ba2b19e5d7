package runview

import (
	"github.com/lockstep-sim/lockstep/internal/timeline"
	"github.com/lockstep-sim/lockstep/tui/internal/catalog"
)

// Run is a recording prepared for drawing.
type Run struct {
	*catalog.Recording
	Line *timeline.Timeline

	rows    []row
	rowOf   []int // the event row of each step
	sources map[string]sourceFile

	searched   []string // cache of stepTexts
	searchedIn catalog.Lang
}

// NewRun prepares a recording and reads the files that its steps point to. The code
// pane shows an error of readSource instead of the file.
func NewRun(rec *catalog.Recording, readSource func(file string) (string, error)) *Run {
	r := &Run{
		Recording: rec, Line: timeline.New(rec.Trace),
		rows: []row{{kind: rowEvent}}, rowOf: []int{0}, sources: map[string]sourceFile{},
	}
	for step := 1; step <= rec.Trace.Len(); step++ {
		r.addRows(step)
		name := rec.Trace.Event(step).Source.File
		if _, known := r.sources[name]; !known && name != "" {
			text, err := readSource(name)
			r.sources[name] = newSourceFile(name, text, err)
		}
	}
	return r
}

// Text returns the run's explanations in lang, falling back to English.
func (r *Run) Text(lang catalog.Lang) catalog.Text {
	if t, ok := r.Texts[lang]; ok {
		return t
	}
	return r.Texts[catalog.English]
}

// gapShown is the shortest silence, in nanoseconds, that gets a row of its own.
const gapShown = 10_000_000

// row is a line of the lanes.
type row struct {
	kind rowKind
	step int
	item int // rowParted: the actor; rowBroken: which violation of the step
}

type rowKind uint8

const (
	rowEvent  rowKind = iota
	rowGap            // the silence before step
	rowParted         // belief and truth part at step
	rowBroken         // an invariant breaks at step
)

func (r *Run) addRows(step int) {
	if r.Line.GapBefore(step) >= gapShown {
		r.rows = append(r.rows, row{kind: rowGap, step: step})
	}
	r.rowOf = append(r.rowOf, len(r.rows))
	r.rows = append(r.rows, row{kind: rowEvent, step: step})
	for _, actor := range r.Line.Partings(step) {
		r.rows = append(r.rows, row{kind: rowParted, step: step, item: actor})
	}
	for i := range r.Trace.Event(step).Violations {
		r.rows = append(r.rows, row{kind: rowBroken, step: step, item: i})
	}
}

// rowsOf returns a step's event row and the banners after it.
func (r *Run) rowsOf(step int) []row {
	from := r.rowOf[step]
	to := from + 1
	for to < len(r.rows) && r.rows[to].step == step {
		to++
	}
	return r.rows[from:to]
}

// firstRow returns the top row of the lanes, keeping the cursor just below the middle.
func (r *Run) firstRow(step, height int) int {
	top := r.rowOf[step] - height*6/10
	return max(0, min(top, len(r.rows)-height))
}

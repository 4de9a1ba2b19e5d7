package display

import (
	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/match"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/traceview"
)

// Query returns what the user has searched for in the steps, or "".
func (d *State) Query() string { return d.search.Value() }

// Hits returns the steps that match the query.
func (d *State) Hits() match.Hits { return d.search.Hits }

// HitNumber returns the number of the hit at the cursor and the total, such as "2/9".
func (d *State) HitNumber() string { return d.search.Remark(d.cursor.Step()) }

// WhyNoHits returns why there is no hit to move to, or no text if there is one.
func (d *State) WhyNoHits() i18n.Text { return d.search.WhyNoHits() }

// BeginSearch asks for a query.
func (d *State) BeginSearch() { d.search.Begin(d.cursor.Step()) }

// TypeQuery edits the query. Its results are those of [screen.TextSearch.Take].
func (d *State) TypeQuery(msg tea.KeyPressMsg) (step int, notice string) {
	return d.search.Take(msg, d.app.Lang, d.find)
}

// ClearSearch forgets the query and its hits.
func (d *State) ClearSearch() { d.search = screen.TextSearch{} }

// SearchFromCursor repeats the search as if it had begun at the cursor's step.
func (d *State) SearchFromCursor() {
	d.search.Origin = d.cursor.Step()
	d.FindAgain()
}

// find searches the steps that have been shown. Going back to a hit does not hide the others.
func (d *State) find(query string) match.Hits {
	v := traceview.View{
		Theme:  d.app.Theme,
		Lang:   d.app.Lang,
		Run:    d.cursor.Run().Diagram,
		Step:   max(d.cursor.Step(), d.search.Origin),
		Future: !d.HidesFuture(),
	}
	return v.Find(query)
}

// FindAgain repeats the search after the run, the language or the steps shown have changed.
func (d *State) FindAgain() {
	if d.cursor.Run() != nil {
		d.search.Hits = d.find(d.search.Value())
	}
}

// WidenSearch includes the steps that moving forward has revealed.
func (d *State) WidenSearch() {
	if !d.search.Active && d.cursor.Step() > d.search.Origin && d.HidesFuture() {
		d.SearchFromCursor()
	}
}

// knowsFuture reports whether the user has seen the whole run on a dial. Only colours make later steps faint.
func (d *State) knowsFuture() bool {
	r := d.cursor.DuelRun()
	return r != nil && r.HasDial() && d.app.Theme.Colors != looks.NoColor
}

// HidesFuture reports whether the steps after the cursor are hidden.
func (d *State) HidesFuture() bool {
	if d.knowsFuture() {
		return d.noFuture
	}
	return !d.app.Progress.Settings().LaterSteps
}

// ToggleFuture shows or hides the steps after the cursor.
func (d *State) ToggleFuture() {
	if d.knowsFuture() {
		d.noFuture = !d.noFuture
	} else {
		d.app.Progress.SetLaterSteps(d.HidesFuture())
	}
	d.FindAgain()
}

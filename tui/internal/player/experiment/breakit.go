package experiment

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/uitext"
	"github.com/lockstep-sim/lockstep/tui/internal/card"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/player/display"
	"github.com/lockstep-sim/lockstep/tui/internal/player/runs"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

var (
	textFewFaults = []i18n.Text{i18n.New("One fault", "一个故障"), i18n.New("Two faults", "两个故障")}
	textFaults    = i18n.New("%d faults", "%d 个故障")
	textTried     = i18n.New("%d of %d tried", "已试 %d/%d")
	textAllTried  = i18n.New("done", "已完成")
	textNotNeeded = i18n.New("not needed so far", "暂时用不到")
)

const (
	progressEvery = 100 * time.Millisecond
	barWidth      = 20 // cells
)

// breakSearch is a search for faults that break one run.
type breakSearch struct {
	search catalog.Search
	state  atomic.Pointer[catalog.SearchProgress]
	result *catalog.SearchResult // of the latest call; nil while one runs
}

// BreakIt starts or continues the search. A finding or a final result is shown again first.
func (x *Dialogs) BreakIt() {
	x.display.CloseDialog()
	id := runs.IDOf(x.cursor.Run().Setup)
	h := x.searches[id]
	if h == nil {
		h = &breakSearch{search: x.app.Library.Lab.Search(x.cursor.Run().Setup)}
		h.state.Store(&catalog.SearchProgress{Faults: 1})
		x.searches[id] = h
	}
	if r := h.result; r != nil && (r.Found || !r.More) {
		x.showFinding(h)
		return
	}
	x.continueSearch(h)
}

// continueSearch searches until there is a result. Stopping gives one too; abandoning the dialog
// forgets the search, which might otherwise skip a finding that nobody saw.
func (x *Dialogs) continueSearch(h *breakSearch) {
	ctx, stop := context.WithCancel(x.app.Context)
	id := runs.IDOf(x.cursor.Run().Setup)
	x.display.Open(&display.Dialog{
		Card: func() *card.Card { return x.progressCard(h.state.Load()) }, Persistent: true,
		Keys: []screen.Key{screen.Action(uitext.StopSearch, stop, "esc", "q", "b")},
		Closed: func() {
			stop()
			if h.result == nil {
				delete(x.searches, id)
			}
		},
	})
	h.result = nil
	x.jobs.Start(runs.SlotDialog, func(job context.Context) func() {
		defer context.AfterFunc(job, stop)()
		result, err := h.search.Next(ctx, func(s catalog.SearchProgress) { h.state.Store(&s) })
		if err != nil {
			return func() { x.display.ShowError(uitext.SearchFailed, err) }
		}
		return func() {
			h.result = result
			x.showFinding(h)
		}
	})
	x.redrawProgress()
}

// redrawProgress sends messages for as long as the search runs; each one draws a frame.
func (x *Dialogs) redrawProgress() { x.jobs.After(runs.SlotDialog, progressEvery, x.redrawProgress) }

func (x *Dialogs) progressCard(s *catalog.SearchProgress) *card.Card {
	b := x.display.NewCard(x.app.Text(uitext.WhatBreaks), looks.Yours)
	for n := 1; n <= max(s.Faults, 2); n++ {
		state := cells.Span{Text: x.app.Text(textAllTried), Look: looks.Dim}
		switch {
		case n > s.Faults:
			state.Text = x.app.Text(textNotNeeded)
		case n == s.Faults && s.Of == 0:
			state.Text = x.app.Theme.Bar(barWidth, 0, 1)
		case n == s.Faults:
			bar := x.app.Theme.Bar(barWidth, int64(s.Tried), int64(s.Of))
			state = cells.Span{Text: bar + "  " + x.app.Text(textTried, s.Tried, s.Of)}
		}
		b.Item(cells.Line{{Text: card.Pad(x.faults(n), 14)}}, cells.Line{state}, false, nil)
	}
	if s.Note == nil {
		b.Gap()
	}
	b.Say(x.app.Words(s.Note), looks.Bad)
	return b
}

func (x *Dialogs) faults(n int) string {
	if n <= len(textFewFaults) {
		return x.app.Text(textFewFaults[n-1])
	}
	return x.app.Text(textFaults, n)
}

func (x *Dialogs) showFinding(h *breakSearch) {
	r, look, more := h.result, looks.Title, uitext.SearchOn
	keys := []screen.Key{screen.Action(uitext.TryYourself, x.WhatIf, "w")}
	if r.Found {
		look, more = looks.Bad, uitext.AnotherWay
		keys[0] = screen.Action(uitext.Watch, func() { x.watchFinding(r) }, "enter")
	}
	if r.More {
		keys = append(keys, screen.Action(more, func() { x.continueSearch(h) }, "b"))
	}
	x.display.Open(&display.Dialog{Keys: append(keys, x.display.CloseKey(txt.HintBack)), Card: func() *card.Card {
		b := x.display.NewCard(x.app.Words(r.Title), look)
		b.Say(x.app.Words(r.Text), looks.Plain)
		return b
	}})
}

// watchFinding opens a finding as an own variant, one step before its fault.
func (x *Dialogs) watchFinding(r *catalog.SearchResult) {
	setup, _ := x.derive(r.Change)
	x.try(setup, func() {
		x.mover.ToStep(r.Step - 1)
		x.app.Notice = "" // about the instant that the user has just left
	})
}

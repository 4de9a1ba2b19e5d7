package player

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/card"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

const (
	progressEvery = 100 * time.Millisecond
	barWidth      = 20 // cells
)

var (
	textWhatBreaks = i18n.New("What breaks this run?", "什么故障会导致出错？")
	textFewFaults  = []i18n.Text{i18n.New("One fault", "一个故障"), i18n.New("Two faults", "两个故障")}
	textFaults     = i18n.New("%d faults", "%d 个故障")
	textTried      = i18n.New("%d of %d tried", "已试 %d/%d")
	textAllTried   = i18n.New("done", "已完成")
	textNotNeeded  = i18n.New("not needed so far", "暂时用不到")
	textNoSearch   = i18n.New("The search failed", "搜索失败")
)

// breakSearch is a search for faults that break one run.
type breakSearch struct {
	search catalog.Search
	state  atomic.Pointer[catalog.SearchProgress]
	result *catalog.SearchResult // of the latest call; nil while one runs
}

// breakIt starts or continues the search. A finding or a final result is shown again first.
func (p *Player) breakIt() {
	p.closeDialog()
	id := idOf(p.run.setup)
	h := p.breakSearches[id]
	if h == nil {
		h = &breakSearch{search: p.app.Library.Lab.Search(p.run.setup)}
		h.state.Store(&catalog.SearchProgress{Faults: 1})
		p.breakSearches[id] = h
	}
	if r := h.result; r != nil && (r.Found || !r.More) {
		p.showFinding(h)
		return
	}
	p.continueSearch(h)
}

// continueSearch searches until there is a result. Stopping gives one too; abandoning the dialog
// forgets the search, which might otherwise skip a finding that nobody saw.
func (p *Player) continueSearch(h *breakSearch) {
	ctx, stop := context.WithCancel(p.loader.ctx)
	id := idOf(p.run.setup)
	p.open(&dialog{
		card: func() *card.Card { return p.progressCard(h.state.Load()) }, persistent: true,
		keys: []screen.Key{action(i18n.New("stop for now", "先停一下"), stop, "esc", "q", "b")},
		closed: func() {
			if stop(); h.result == nil {
				delete(p.breakSearches, id)
			}
		},
	})
	h.result = nil
	p.start(slotDialog, func(job context.Context) func() {
		defer context.AfterFunc(job, stop)()
		result, err := h.search.Next(ctx, func(s catalog.SearchProgress) { h.state.Store(&s) })
		if err != nil {
			return func() { p.showError(textNoSearch, err) }
		}
		return func() {
			h.result = result
			p.showFinding(h)
		}
	})
	p.redrawProgress()
}

// redrawProgress sends messages for as long as the search runs; each one draws a frame.
func (p *Player) redrawProgress() { p.after(slotDialog, progressEvery, p.redrawProgress) }

func (p *Player) progressCard(s *catalog.SearchProgress) *card.Card {
	b := p.newCard(p.tr(textWhatBreaks), looks.Yours)
	for n := 1; n <= max(s.Faults, 2); n++ {
		state := cells.Span{Text: p.tr(textAllTried), Look: looks.Dim}
		switch {
		case n > s.Faults:
			state.Text = p.tr(textNotNeeded)
		case n == s.Faults && s.Of == 0:
			state.Text = p.app.Theme.Bar(barWidth, 0, 1)
		case n == s.Faults:
			bar := p.app.Theme.Bar(barWidth, int64(s.Tried), int64(s.Of))
			state = cells.Span{Text: bar + "  " + p.tr(textTried, s.Tried, s.Of)}
		}
		b.Item(cells.Line{{Text: card.Pad(p.faults(n), 14)}}, cells.Line{state}, false, nil)
	}
	if s.Note == nil {
		b.Gap()
	}
	b.Say(p.words(s.Note), looks.Bad)
	return b
}

func (p *Player) faults(n int) string {
	if n <= len(textFewFaults) {
		return p.tr(textFewFaults[n-1])
	}
	return p.tr(textFaults, n)
}

func (p *Player) showFinding(h *breakSearch) {
	r, look, more := h.result, looks.Title, i18n.New("search on", "继续搜索")
	keys := []screen.Key{action(i18n.New("try something yourself", "自己试试"), p.whatIf, "w")}
	if r.Found {
		look, more = looks.Bad, i18n.New("find another way", "再找一种")
		keys[0] = action(i18n.New("watch it happen", "看出错过程"), func() { p.watchFinding(r) }, "enter")
	}
	if r.More {
		keys = append(keys, action(more, func() { p.continueSearch(h) }, "b"))
	}
	p.open(&dialog{keys: append(keys, p.closeKey(txt.HintBack)), card: func() *card.Card {
		b := p.newCard(p.words(r.Title), look)
		b.Say(p.words(r.Text), looks.Plain)
		return b
	}})
}

// watchFinding opens a finding as an own variant, one step before its fault.
func (p *Player) watchFinding(r *catalog.SearchResult) {
	setup, _ := p.derive(r.Change)
	p.try(setup, func() {
		p.MoveTo(r.Step - 1)
		p.app.Notice = "" // about the instant that the user has just left
	})
}

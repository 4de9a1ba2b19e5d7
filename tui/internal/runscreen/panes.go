package runscreen

import (
	"github.com/lockstep-sim/lockstep/tui/internal/card"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/traceview"
)

func (v *View) showsPane() bool { return v.Pane != NoPane || v.Enlarged }

// paneCard returns the chosen pane or, if none is chosen, all of them.
func (v *View) paneCard(width int) *card.Card {
	if v.Pane != NoPane {
		p := v.pane(v.Pane, width-card.Margin)
		c := card.New(v.Theme, width, looks.Title, p.Title)
		c.Remark(v.now(), looks.Dim)
		c.Add(p.Lines...)
		return c
	}
	c := card.New(v.Theme, width, looks.Title, v.now())
	for pane := PaneStore; pane < NumPanes; pane++ {
		p := v.pane(pane, c.Width())
		c.Gap()
		c.Say(p.Title, looks.Title|cells.Underline)
		c.Add(p.Lines...)
	}
	return c
}

func (v *View) pane(p PaneKind, width int) traceview.Pane {
	switch p {
	case PaneStore:
		return v.Trace().Store(width, v.Scroll+v.Height)
	case PaneRules:
		return v.Trace().Rules(width)
	default:
		return v.Trace().Counters(width)
	}
}

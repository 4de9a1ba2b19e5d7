package runscreen

import (
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/card"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/figure"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// roundLayout returns the layout of a board's run. All runs of a round have the same level, rows and
// seat, on the dial and at their stops. Only a dial through code has its own.
func (v *View) roundLayout() *layout {
	key := layoutKey{run: v.Shown.Run, width: v.mainWidth(), code: len(v.dialCode())}
	if l := v.cache().layouts[key]; l != nil {
		return l
	}
	l := *v.sharedLayout()
	l.squeezed = map[int]*layout{}
	if l.figure != nil && !v.tryFigure(&l, v.Shown.Run) {
		l.options.Density, l.options.Spare = figure.Tight, 0
		l.options.Spare = l.seat.row - l.top() - figure.Height(v.Shown.Run.Layout, l.options)
		l.figure = figure.New(v.Shown.Run.Layout, l.options)
	}
	v.Cache.layouts[key] = &l
	return &l
}

// sharedLayout fits the round's tallest run and its longest card.
func (v *View) sharedLayout() *layout {
	key := roundKey{v.Board.Round(), v.mainWidth(), len(v.dialCode())}
	if l := v.cache().rounds[key]; l != nil {
		return l
	}
	l := &layout{code: key.code, cards: v.longestInRound()}
	l.options = figure.Options{Theme: v.Theme, Lang: v.Lang, Width: key.width}
	v.Cache.rounds[key] = l
	runs := v.Board.Runs(key.round.Name)
	for _, run := range runs {
		if run.Scene == nil || key.width < figure.MinWidth {
			return l
		}
		if len(runs) > 1 {
			l.options.Family = append(l.options.Family, run.Layout)
		}
	}
	tallest, most := runs[0], 0
	for _, run := range runs {
		if rows := figure.Height(run.Layout, l.options); rows > most {
			tallest, most = run, rows
		}
	}
	v.fit(l, tallest, l.cards)
	return l
}

// longestInRound measures the cards of all positions and of their stops.
func (v *View) longestInRound() heights {
	h, b := heights{leastCard, leastCard, leastCard - 1}, *v.Board
	sample := View{
		Theme: v.Theme, Lang: v.Lang, Width: v.Width, Height: v.Height, Lesson: v.Lesson, Board: &b,
		Presenting: v.Presenting,
	}
	width, isCode := v.mainWidth()-2, v.DialIsCode()
	for b.Position = range b.Round().Positions {
		sample.Shown.Run = b.Run()
		if b.hasDial() {
			h.measure(sample.dialCard(width))
		}
		if isCode {
			continue
		}
		for _, sample.Step = range b.Result().Stops {
			h.measure(sample.story(width))
		}
	}
	return h
}

// roundOpening introduces a run without a dial. The lesson's first one also asks its question, if there is room.
func (v *View) roundOpening(width int) *card.Card {
	c := card.New(v.Theme, width, looks.Dim)
	start := v.Markdown(v.text().Narration["start"].Body, c.Measure())
	if question := v.lessonQuestion(c.Measure()); len(start) == 0 {
		c.Add(question...)
	} else if v.Board.Legs[0].Name == v.Board.Screen.Round {
		c.Extra(question...)
	}
	c.Gap()
	c.Add(start...)
	return c
}

// companion returns the code that goes with the round: its patch, or else the last sheet before it.
// It leaves out the first blocks until the rest fits in height rows.
func (v *View) companion(width, height int) []cells.Line {
	var blocks []catalog.Block
	for _, leg := range v.Board.Legs {
		if leg.Name == v.Board.Screen.Round {
			break
		}
		if leg.Kind == catalog.LegCode {
			blocks = v.Board.Sheets[leg.Name].Blocks
		}
	}
	if p := v.Board.patch(); p != nil {
		blocks = []catalog.Block{{Caption: p.Label, Lines: p.Lines}}
	}
	for ; len(blocks) > 0; blocks = blocks[1:] {
		var p poster
		v.addBlocks(&p, blocks, width)
		if p.fits(height) {
			return p.squeezed(height).lines()
		}
	}
	return nil
}

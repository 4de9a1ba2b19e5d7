package runscreen

import (
	"slices"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
	"github.com/lockstep-sim/lockstep/tui/internal/card"
	"github.com/lockstep-sim/lockstep/tui/internal/figure"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// roundLayout returns the layout of a duel's run. All runs of a round have the same level, rows and
// seat, on the dial and at their stops.
func (v *View) roundLayout() *layout {
	key := layoutKey{run: v.Shown.Run, width: v.mainWidth()}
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
	key := roundKey{v.DuelRun.Round(), v.mainWidth()}
	if l := v.cache().rounds[key]; l != nil {
		return l
	}
	l := &layout{cards: v.longestInRound()}
	l.options = figure.Options{Theme: v.Theme, Lang: v.Lang, Width: key.width}
	v.Cache.rounds[key] = l
	runs := v.DuelRun.Runs(v.DuelRun.RoundName)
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

// longestInRound measures the cards of all positions, of their stops, and of the patches below them.
func (v *View) longestInRound() heights {
	h, b := heights{leastCard, leastCard, leastCard - 1}, StaticScreen{DuelRun: *v.DuelRun}
	b.Screen = &route.Screen{Kind: route.KindDial}
	sample := View{
		Theme: v.Theme, Lang: v.Lang, Width: v.Width, Height: v.Height, Lesson: v.Lesson, Presenting: v.Presenting,
		DuelRun: &b.DuelRun,
	}
	width := v.mainWidth() - 2
	if b.RoundName == b.BreakingRound() {
		choice := sample
		choice.StaticScreen = &b
		h.measure(choice.patchesCard(width))
	}
	for b.Position = range b.Round().Positions {
		sample.Shown.Run = b.Run()
		if b.HasDial() {
			dial := sample
			dial.StaticScreen = &b
			h.measure(dial.dialCard(width))
			if b.Position == 0 && b.Round().HasGoal() {
				guessing := b
				guessing.Guessing, dial.StaticScreen = true, &guessing
				h.measure(dial.dialCard(width))
			}
		}
		for _, sample.Step = range b.Result().Stops {
			h.measure(sample.story(width))
		}
	}
	return h
}

// isFirstPicture reports whether the view shows the stop with which the lesson begins.
func (v *View) isFirstPicture() bool {
	r := v.DuelRun
	return r != nil && !v.Presenting && r.Phases[0].Name == r.RoundName && slices.Index(r.Result().Stops, v.Step) == 0
}

// roundOpening introduces a run without a dial. The lesson's first one also asks its question, if there is room.
func (v *View) roundOpening(width int) *card.Card {
	c := card.New(v.Theme, width, looks.Dim)
	start := v.Markdown(v.text().Narration["start"].Body, c.Measure())
	if question := v.lessonQuestion(c.Measure()); len(start) == 0 {
		c.Add(question...)
	} else if v.DuelRun.Phases[0].Name == v.DuelRun.RoundName {
		c.Extra(question...)
	}
	c.Gap()
	c.Add(start...)
	return c
}

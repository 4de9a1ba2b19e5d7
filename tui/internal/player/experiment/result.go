package experiment

import (
	"context"
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/uitext"
	"github.com/lockstep-sim/lockstep/tui/internal/card"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/player/display"
	"github.com/lockstep-sim/lockstep/tui/internal/player/runs"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

var (
	hintNextStop = i18n.New("next stop", "下一处")
	textGuess    = i18n.New("%s. What comes of it?", "%s，结果会怎样？")
	textYouBroke = i18n.New("You broke it: %s", "复现成功：%s")
)

// guesses are the outcomes of a change, in the order of [outcome].
var guesses = []i18n.Text{
	i18n.New("a rule breaks that held before", "会违反原本满足的规则"),
	i18n.New("things go differently, but nothing new breaks", "过程变了，但不会出新问题"),
	i18n.New("no real difference", "没有实质区别"),
}

func outcome(t *catalog.Trial) int {
	switch {
	case t.Breaks:
		return 0
	case t.Matters:
		return 1
	default:
		return 2
	}
}

// askGuess asks what comes of the change, before its result shows.
func (x *Dialogs) askGuess() {
	answer := func(guess int) { x.showResult(guess, true) }
	keys := append(screen.AnswerKeys(len(guesses), txt.Answer, answer),
		screen.Action(txt.ShowMe, func() { answer(x.display.Pointer() - 1) }, "enter", "space", "pgdown"),
		screen.Unhinted(screen.Action(txt.ShowMe, func() { answer(runscreen.Skipped) }, "right", "l", "m")),
		x.display.CloseKey(txt.HintBack))
	point := func(by int) { x.display.MovePointer(by, len(guesses)) }
	x.display.Open(&display.Dialog{Keys: keys, Asks: true, Move: point, Card: func() *card.Card {
		b := x.display.NewCard(x.app.Text(textGuess, x.cursor.Variant()), looks.Yours)
		texts := slicex.Map(guesses, func(text i18n.Text) string { return x.app.Text(text) })
		b.Choices(texts, x.display.Pointer(), answer)
		if x.display.Pointer() > 0 {
			b.Enter = []string{x.app.Text(txt.Answer)}
		}
		return b
	}})
}

// showResult says what the change did and, once that is known, from which length on it
// matters. A new variant without an effect is not kept unless the user goes on to watch it.
func (x *Dialogs) showResult(guess int, isNew bool) {
	x.display.ClearPointer()
	var threshold catalog.Translations
	d := &display.Dialog{Keys: x.resultKeys(), Card: func() *card.Card { return x.resultCard(guess, threshold) }}
	useless := isNew && !x.cursor.Run().Trial.Matters
	if useless {
		d.Keys = []screen.Key{
			screen.Action(uitext.SomethingElse, func() { x.discard(x.WhatIf) }, "w"),
			screen.Action(txt.HintBack, func() { x.discard(x.display.CloseDialog) }, "esc", "q"),
		}
	}
	x.display.Open(d)
	lab, setup := x.app.Library.Lab, x.cursor.Run().Setup
	x.jobs.Start(runs.SlotDialog, func(ctx context.Context) func() {
		t, err := lab.Threshold(ctx, setup)
		return func() {
			switch {
			case err != nil:
				x.app.Notice = err.Error()
			case t != nil:
				threshold = t.Text
				if t.Length != "" && !x.cursor.Run().Trial.Breaks {
					d.Keys = slices.Insert(d.Keys, 0, x.thresholdKey(t, useless))
				}
			}
		}
	})
}

// thresholdKey returns the key that tries the length from which a fault matters.
func (x *Dialogs) thresholdKey(t *catalog.Threshold, replace bool) screen.Key {
	text := uitext.Try.With(t.Length)
	run := func() { x.change(t.Change, false) }
	if replace {
		return screen.Action(text, func() { x.discard(run) }, "enter")
	}
	return screen.Action(text, run, "enter")
}

func (x *Dialogs) resultKeys() []screen.Key {
	first := x.cursor.Run().Trial.Step
	onward := screen.Action(i18n.New("first difference", "第一处不同"), func() { x.mover.ToStep(first) }, "m")
	if first == 0 || first == x.cursor.Step() {
		onward = screen.Action(hintNextStop, x.walker.ToNextStop, "m")
	}
	return []screen.Key{
		onward,
		screen.Action(uitext.Without, func() { x.mover.SwitchTo(x.cursor.Run().Setup.Variant, nil) }, "v"),
		screen.Action(i18n.New("compare", "并排对比"), func() {
			x.display.CloseDialog()
			x.mover.UncoverRun()
			x.mover.ToggleCompare()
		}, "c"),
		screen.Action(uitext.Undo, x.Undo, "backspace"),
		x.display.CloseKey(txt.HintBack),
	}
}

func (x *Dialogs) resultCard(guess int, threshold catalog.Translations) *card.Card {
	t, title := x.cursor.Run().Trial, uitext.NewVariant
	switch {
	case x.brokeFix():
		title = textYouBroke
	case !t.Matters:
		title = uitext.NoDifference
	}
	b := x.display.NewCard(x.app.Text(title, x.cursor.Variant()), looks.Yours)
	if guess != runscreen.Skipped {
		q := &catalog.Prediction{Answer: outcome(t)}
		for _, text := range guesses {
			q.Choices = append(q.Choices, catalog.Choice{Text: x.app.Text(text)})
		}
		verdict := x.display.RunView().Judge(q, guess)
		b.Say(verdict.Text, verdict.Look)
	}
	if t.Breaks {
		b.Say(x.app.Theme.Sign.Broken+" "+x.app.Words(t.Effect), looks.Bad)
	} else {
		b.Say(x.app.Words(t.Effect), looks.Plain)
	}
	if threshold == nil {
		b.Gap() // keeps its row, so that the card does not jump
	}
	b.Say(x.app.Words(threshold), looks.Plain)
	return b
}

// brokeFix reports whether the shown change breaks a variant that does not go wrong by itself.
func (x *Dialogs) brokeFix() bool {
	base, _ := catalog.FindVariant(x.variants.Lesson(), x.cursor.Run().Setup.Variant)
	round, _, _ := catalog.ParseRunName(x.cursor.Run().Setup.Variant)
	isFix := base.Verdict == catalog.StaysRight || base.Verdict == catalog.DataRight || catalog.ShowsFix(round)
	return x.cursor.Changed() && x.cursor.Run().Trial.Breaks && isFix
}

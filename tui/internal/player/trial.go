package player

import (
	"context"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/card"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/progress"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

var (
	textCannotRun    = i18n.New("This does not run", "无法运行")
	textInstantGone  = i18n.New("Nothing happens at %s in this run; this is the last step before.", "%s 处没有步骤，已停在此前的最后一步。")
	textGuess        = i18n.New("%s. What comes of it?", "%s，结果会怎样？")
	textNewVariant   = i18n.New("New variant: %s", "新方案：%s")
	textNoDifference = i18n.New("No difference: %s", "没有区别：%s")
	textYouBroke     = i18n.New("You broke it: %s", "复现成功：%s")
	hintTry          = i18n.New("try %s", "试试 %s")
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

// try shows another form of the current run at the same instant, keeps it as a variant, and
// then calls then. Until it has loaded, and if it fails, the current run stays.
func (p *Player) try(setup catalog.Setup, then func()) {
	p.closeDialog()
	p.want = p.variant
	p.fetch(slotRun, setup, func(run *loaded, err error) {
		if err != nil {
			p.showError(textCannotRun, err)
			return
		}
		step := 0
		if p.run != nil {
			step = run.Timeline.SameInstant(p.timeline(), p.shownStep())
			if run.Timeline.At(step) != p.timeline().At(p.shownStep()) {
				p.notify(textInstantGone, p.now())
			}
		}
		p.left, p.duel.aside = map[string]int{p.variant: p.step}, p.duel.aside || p.inMaterial()
		p.show(p.keep(run), run, run.changeNear(step))
		then()
	})
}

// derive returns the current run with another change, and whether that is a new variant.
func (p *Player) derive(c catalog.Change) (setup catalog.Setup, isNew bool) {
	setup = p.run.setup
	setup.Change = c
	_, known := p.nameOf(setup)
	if !known {
		p.edits.parents[idOf(setup)] = p.run.setup
	}
	p.edits.undone = nil
	return setup, !known
}

// change runs a change and shows its result, after asking for a guess if guess is set.
func (p *Player) change(c catalog.Change, guess bool) {
	setup, isNew := p.derive(c)
	p.try(setup, func() {
		if p.brokeFix() {
			p.app.Progress.SetBroke(p.lesson.ID)
		}
		switch {
		case p.run.trial == nil: // the change took back all earlier ones
		case guess && isNew:
			p.askGuess()
		default:
			p.showResult(runscreen.Skipped, isNew)
		}
	})
}

// redo brings back a variant that was undone.
func (p *Player) redo(own progress.Own) {
	p.edits.undone = nil
	p.try(p.ownSetup(own), func() {
		if p.freeName(own.Name) == own.Name {
			p.rename(own.Name)
		}
	})
}

// askGuess asks what comes of the change, before its result shows.
func (p *Player) askGuess() {
	answer := func(guess int) { p.showResult(guess, true) }
	keys := append(answerKeys(len(guesses), textAnswer, answer),
		action(textShowMe, func() { answer(p.quiz.pointer - 1) }, "enter", " ", "pgdown"),
		unhinted(action(textShowMe, func() { answer(runscreen.Skipped) }, forwardKey, "l", "m")),
		p.closeKey(txt.HintBack))
	p.open(&dialog{keys: keys, asks: true, move: p.pointAt(len(guesses)), card: func() *card.Card {
		b := p.newCard(p.tr(textGuess, p.variant), looks.Yours)
		texts := slicex.Map(guesses, func(text i18n.Text) string { return p.tr(text) })
		b.Choices(texts, p.quiz.pointer, answer)
		if p.quiz.pointer > 0 {
			b.Enter = []string{p.tr(textAnswer)}
		}
		return b
	}})
}

// showResult says what the change did and, once that is known, from which length on it
// matters. A new variant without an effect is not kept unless the user goes on to watch it.
func (p *Player) showResult(guess int, isNew bool) {
	p.quiz.pointer = 0
	var threshold catalog.Translations
	d := &dialog{keys: p.resultKeys(), card: func() *card.Card { return p.resultCard(guess, threshold) }}
	useless := isNew && !p.run.trial.Matters
	if useless {
		d.keys = []screen.Key{
			action(i18n.New("something else", "换一个"), func() { p.discard(p.whatIf) }, "w"),
			action(txt.HintBack, func() { p.discard(p.closeDialog) }, "esc", "q"),
		}
	}
	p.open(d)
	lab, setup := p.app.Library.Lab, p.run.setup
	p.start(slotDialog, func(ctx context.Context) func() {
		t, err := lab.Threshold(ctx, setup)
		return func() {
			switch {
			case err != nil:
				p.app.Notice = err.Error()
			case t != nil:
				threshold = t.Text
				if t.Length != "" && !p.run.trial.Breaks {
					d.keys = slices.Insert(d.keys, 0, p.thresholdKey(t, useless))
				}
			}
		}
	})
}

// thresholdKey returns the key that tries the length from which a fault matters.
func (p *Player) thresholdKey(t *catalog.Threshold, replace bool) screen.Key {
	text := hintTry.With(t.Length)
	run := func() { p.change(t.Change, false) }
	if replace {
		return action(text, func() { p.discard(run) }, "enter")
	}
	return action(text, run, "enter")
}

func (p *Player) resultKeys() []screen.Key {
	first := p.run.trial.Step
	onward := action(i18n.New("first difference", "第一处不同"), func() { p.MoveTo(first) }, "m")
	if first == 0 || first == p.step {
		onward = action(hintNextStop, p.toNextHalt, "m")
	}
	return []screen.Key{
		onward,
		action(i18n.New("without it", "原方案"), func() { p.switchTo(p.run.setup.Variant, nil) }, variantKey),
		action(i18n.New("compare", "并排对比"), func() {
			p.closeDialog()
			p.showRun()
			p.toggleCompare()
		}, "c"),
		action(i18n.New("undo", "撤销"), p.undo, "backspace"),
		p.closeKey(txt.HintBack),
	}
}

func (p *Player) resultCard(guess int, threshold catalog.Translations) *card.Card {
	t, title := p.run.trial, textNewVariant
	switch {
	case p.brokeFix():
		title = textYouBroke
	case !t.Matters:
		title = textNoDifference
	}
	b := p.newCard(p.tr(title, p.variant), looks.Yours)
	if guess != runscreen.Skipped {
		q := &catalog.Prediction{Answer: outcome(t)}
		q.Choices = slicex.Map(guesses, func(text i18n.Text) catalog.Choice { return catalog.Choice{Text: p.tr(text)} })
		verdict := p.runView().Judge(q, guess)
		b.Say(verdict.Text, verdict.Look)
	}
	if t.Breaks {
		b.Say(p.app.Theme.Sign.Broken+" "+p.words(t.Effect), looks.Bad)
	} else {
		b.Say(p.words(t.Effect), looks.Plain)
	}
	if threshold == nil {
		b.Gap() // keeps its row, so that the card does not jump
	}
	b.Say(p.words(threshold), looks.Plain)
	return b
}

// brokeFix reports whether the shown change breaks a variant that does not go wrong by itself.
func (p *Player) brokeFix() bool {
	base, _ := catalog.FindVariant(p.lesson, p.run.setup.Variant)
	round, _, _ := catalog.ParseRunName(p.run.setup.Variant)
	isFix := base.Verdict == catalog.StaysRight || base.Verdict == catalog.DataRight || round == catalog.FixLeg
	return p.run.trial != nil && p.run.trial.Breaks && isFix
}

// Package sentence words the steps of a run for readers: as sentences, where a lesson has no
// narration, as the [Forms] of a [Step], and as the labels of pictures, each a [Phrase].
// A sentence says what happens and what it means. It names at most the command of a request,
// because views show the whole request beside it.
package sentence

import (
	"cmp"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Of says what happens in a step, from 1 to tl.Len(), and what follows from it. It never
// gives away a later step. A phrase that is not nil translates the run's own words; see
// [catalog.Explanations].
func Of(tl *timeline.Timeline, step int, lang i18n.Lang, phrase func(string) string) string {
	t := teller{Timeline: tl, e: tl.Trace.Event(step), lang: lang, phrase: phrase}
	t.happening()
	t.owners()
	t.contradictions()
	t.delay()
	return strings.Join(t.told, Gap(lang))
}

// Head returns only the first sentence of [Of]: what happens.
func Head(tl *timeline.Timeline, step int, lang i18n.Lang) string {
	t := teller{Timeline: tl, e: tl.Trace.Event(step), lang: lang}
	t.happening()
	return t.told[0]
}

func (t *teller) happening() {
	switch t.e.Kind {
	case trace.KindCall:
		t.begin()
	case trace.KindReturn:
		t.end()
	case trace.KindSend:
		t.send()
	case trace.KindExec:
		t.execute()
	case trace.KindPush:
		t.notify()
	case trace.KindReceive:
		t.receive()
	case trace.KindLost, trace.KindResend:
		t.lose()
	default:
		t.incident()
	}
}

// Reason says in whole sentences how a step breaks a rule. A phrase is used as in [Of].
func Reason(tl *timeline.Timeline, step int, v trace.Violation, lang i18n.Lang, phrase func(string) string) string {
	t := teller{Timeline: tl, e: tl.Trace.Event(step), lang: lang, phrase: phrase}
	if phrase != nil {
		return t.finish(phrase(v.Reason))
	}
	facts := []trace.Fact{v.Fact.Or(v.Reason).ForReaders()}
	if facts[0].ID() == "clauses" {
		facts = facts[0].Args()
	}
	for _, f := range facts[:min(len(facts), maxNamed)] {
		f = t.readable(f, func(arg string) string {
			if t.e.Kind == trace.KindExec && arg == t.e.Text {
				return t.e.Sent().Name
			}
			return arg
		})
		t.told = append(t.told, cmp.Or(f.Sentence(string(lang), t.e.Actor), t.finish(f.In(string(lang)))))
	}
	return strings.Join(t.told, Gap(lang))
}

// Gap returns the space between two sentences.
func Gap(lang i18n.Lang) string {
	if lang == i18n.Chinese {
		return ""
	}
	return " "
}

// teller words one event in one language.
type teller struct {
	*timeline.Timeline
	e      *trace.Event
	lang   i18n.Lang
	phrase func(string) string
	told   []string
}

// say adds a sentence, given as a format in both languages.
func (t *teller) say(en, zh string, args ...any) { t.tell(i18n.New(en, zh), args...) }

func (t *teller) tell(format i18n.Text, args ...any) {
	t.told = append(t.told, format.Format(t.lang, args...))
}

// finish ends a text with a full stop.
func (t *teller) finish(text string) string { return text + i18n.New(".", "。").In(t.lang) }

// readable returns a fact with its literal arguments replaced, and its lists written as prose.
func (t *teller) readable(f trace.Fact, replace func(string) string) trace.Fact {
	if f.ID() == "" {
		return f
	}
	var args []any
	for _, arg := range f.Args() {
		switch arg.ID() {
		case "":
			arg = trace.Literal(replace(arg.String()))
		case "and", "list":
			arg = trace.Literal(t.listOf(arg.Args()))
		}
		args = append(args, arg)
	}
	return trace.NewFact(f.ID(), args...)
}

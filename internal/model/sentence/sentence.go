// Package sentence words the steps of a run for readers, where a lesson has no narration.
// The terminal, the page, the pictures and the transcripts all show these sentences.
package sentence

import (
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// slow is the shortest travel time of a message that a sentence mentions.
const slow = 10 * time.Millisecond

// maxNamed is the number of clients that a sentence names.
const maxNamed = 3

// Of says what happens in a step, from 1 to tl.Len(), and what follows from it. A phrase that
// is not nil translates the run's own words; see [catalog.Text].
func Of(tl *timeline.Timeline, step int, lang i18n.Lang, phrase func(string) string) string {
	t := teller{tl, tl.Trace.Event(step), lang, phrase}
	parts := []string{t.happening()}
	if took := time.Duration(tl.UnderWay(step)); took >= slow && t.e.Kind != trace.KindLost {
		parts = append(parts, t.say(sentAgo, took))
	}
	parts = append(parts, t.owners()...)
	mistaken := tl.Contradictions(step)
	for _, actor := range mistaken[:min(len(mistaken), maxNamed)] {
		parts = append(parts, t.contradiction(actor))
	}
	return strings.Join(parts, Gap(lang))
}

// Reason says in a whole sentence how a step breaks a rule. It names a request by its command
// alone. A phrase is used as in [Of].
func Reason(tl *timeline.Timeline, step int, v trace.Violation, lang i18n.Lang, phrase func(string) string) string {
	t := teller{tl, tl.Trace.Event(step), lang, phrase}
	fact := v.Fact.Or(v.Reason)
	if t.e.Kind != trace.KindExec || fact.ID() == "" || phrase != nil {
		return t.words(v.Fact, v.Reason) + t.say(fullStop)
	}
	var args []any
	for _, arg := range fact.Args() {
		if arg == trace.Literal(t.e.Text) {
			arg = trace.Literal(t.e.Sent().Name)
		}
		args = append(args, arg)
	}
	fact = trace.NewFact(fact.ID(), args...)
	return t.words(fact, fact.String()) + t.say(fullStop)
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
}

func (t *teller) say(text i18n.Text, args ...any) string { return text.Format(t.lang, args...) }

// words returns a text of the run as the library translates it, or else rendered from its fact.
func (t *teller) words(f trace.Fact, text string) string {
	if t.phrase != nil {
		return t.phrase(text)
	}
	return f.Or(text).ForReaders().In(string(t.lang))
}

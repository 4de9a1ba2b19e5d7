package runview

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// phrase returns a text of the run in the scene's language: as the library translates it,
// or else rendered from its fact.
func (s *scene) phrase(f trace.Fact, text string) string {
	if translate := s.Run.Text(s.Lang).Phrase; translate != nil {
		return translate(text)
	}
	return f.Or(text).In(string(s.Lang))
}

// short appends the library's abbreviations of text to labels.
func (s *scene) short(labels []string, text string) []string {
	if f := s.Run.Text(s.Lang).Short; f != nil {
		return append(labels, f(text)...)
	}
	return labels
}

// shortEvent appends the abbreviations of an event's text to labels.
func (s *scene) shortEvent(labels []string, e *trace.Event) []string {
	switch f := e.Fact.Or(e.Text); {
	case e.Kind == trace.KindCall:
		labels = append(labels, shortAction(e.Act())...)
	case f.ID() == "" && e.Outcome != "":
		labels = append(labels, e.Outcome)
	default:
		labels = append(labels, f.Short(string(s.Lang))...)
	}
	return s.short(labels, e.Text)
}

// shortAction returns an action without its options and then, for some, in one word.
func shortAction(a trace.Action) []string {
	words := slices.Concat([]string{a.Verb}, a.Args, a.Flags)
	forms := []string{strings.Join(words, " ")}
	switch last := words[len(words)-1]; {
	case a.Verb == "acquire" && (last == "read" || last == "write"):
		return append(forms, last)
	case a.Verb == "work", a.Verb == "release":
		return append(forms, a.Verb)
	}
	return forms
}

// messageLabels returns the labels of a request or a notification, longest first. In a run
// with several locks the lock's name matters, so SET loses its options first.
func (s *scene) messageLabels(e *trace.Event) []string {
	labels := s.withoutLock(s.phrase(e.Fact, e.Text))
	if c := e.Sent(); len(s.line.Locks) > 1 && c.Name == "SET" && len(c.Args) > 2 {
		labels = slices.Insert(labels, 1, "SET "+c.Args[0]+" "+c.Args[1], "SET "+c.Args[0])
	}
	return s.shortEvent(labels, e)
}

// withoutLock returns text and, if it contains the lock's name, a form that omits it.
func (s *scene) withoutLock(text string) []string {
	if key := s.line.Header.Lock; key != "" && strings.Contains(text, key) {
		return []string{text, strings.ReplaceAll(text, key, s.Sign.Ellipsis)}
	}
	return []string{text}
}

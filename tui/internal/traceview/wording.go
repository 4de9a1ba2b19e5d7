package traceview

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/model/sentence"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// phrase returns a text of the run in the view's language: as the library translates it,
// or else rendered from its fact.
func (s *stepView) phrase(f trace.Fact, text string) string {
	if translate := s.Run.Text(s.Lang).Phrase; translate != nil {
		return translate(text)
	}
	return f.Or(text).ForReaders().In(string(s.Lang))
}

// short returns the library's abbreviations of text.
func (s *stepView) short(text string) []string {
	if f := s.Run.Text(s.Lang).Short; f != nil {
		return f(text)
	}
	return nil
}

// factForms returns the forms of an event's own text.
func (s *stepView) factForms(e *trace.Event) []string {
	return slices.Concat(s.elided(s.phrase(e.Fact, e.Text)), e.Fact.Or(e.Text).ForReaders().Short(string(s.Lang)), s.short(e.Text))
}

// padding matches the leading zeros of a sequence number.
var padding = regexp.MustCompile(`-0{4,}(\d)`)

// elided returns text and, if that is shorter, a form without the lock's name and without
// the padding of sequence numbers.
func (s *stepView) elided(text string) []string {
	short := padding.ReplaceAllString(text, "-$1")
	if key := s.timeline.Header.Lock; len(key) > 2 {
		short = strings.ReplaceAll(short, key+"/", "")
		short = strings.ReplaceAll(strings.ReplaceAll(short, "{"+key+"}", key), key, s.Sign.Ellipsis)
	}
	return slices.Compact([]string{text, short})
}

// commandForms returns the forms of a request or a notification. A request of unknown purpose has
// those of its store, or else its text cut after fewer and fewer words. Among several locks, the
// lock's name stays longest.
func (s *stepView) commandForms(e *trace.Event) []string {
	forms := s.factForms(e)
	if e.Fact.ID() != "" {
		return append(forms[:1:1], s.uncut(forms[1:]...)...)
	}
	if s.understood(e) {
		return s.wordedCommand(e)
	}
	first, _, _ := strings.Cut(e.Text, " ")
	name, args := strings.TrimSuffix(first, ".lua"), e.Sent().Args
	switch {
	case len(s.timeline.Locks) > 1 && len(args) > 0 &&
		slices.Contains(s.timeline.Locks, args[0]) && !slices.Contains(e.Short, args[0]):
		lock := args[0]
		tail := lock[strings.IndexByte(lock, ':')+1:]
		return []string{forms[0], name + " " + lock, name + " " + tail, tail}
	case e.Short != nil:
		for _, form := range e.Short {
			forms = append(forms, strings.ReplaceAll(form, "…", s.Sign.Ellipsis))
		}
	case name == "SET" && len(args) > 2: // recorded without short forms
		options := strings.Join(args[2:], " ")
		forms = append(forms, "SET "+s.Sign.Ellipsis+" "+options, "SET "+options, "SET "+args[2])
	case len(s.short(e.Text)) == 0:
		forms = append(forms, s.cutAtWords(forms[len(forms)-1])...)
	}
	return append(forms, first, name)
}

// cutAtWords returns the beginnings of text, from eight words down to two.
func (s *stepView) cutAtWords(text string) (forms []string) {
	words, dots := strings.Fields(text), " "+s.Sign.Ellipsis
	for n := min(len(words)-1, 8); n > 1; n-- {
		forms = append(forms, strings.TrimSuffix(strings.Join(words[:n], " "), dots)+dots)
	}
	return forms
}

// replyForms returns the forms of a reply, or nil if the event has none.
func (s *stepView) replyForms(e *trace.Event) []string {
	if e.Reply == "" {
		return nil
	}
	if _, err := strconv.Atoi(e.Reply); err == nil && e.Sent().Name == "PUBLISH" {
		return s.forms(listeners, e.Reply)
	}
	forms := append(s.elided(s.tr(sentence.Reply(e))), s.short(e.Reply)...)
	if e.ShortReply.ID() != "" {
		forms = append(append(forms, e.ShortReply.In(string(s.Lang))), e.ShortReply.Short(string(s.Lang))...)
	} else if head, _, more := strings.Cut(forms[len(forms)-1], ", "); more {
		forms = append(forms, head+","+s.Sign.Ellipsis)
	}
	if e.Reply == "1" && len(e.Changes) == 1 && e.Changes[0].Deleted {
		forms = slices.Insert(forms, 0, e.Reply+s.tr(txt.Colon)+s.tr(wasDeleted))
	}
	if s.understood(e) && e.Effect != "" {
		return s.wordedReply(e, forms)
	}
	return forms
}

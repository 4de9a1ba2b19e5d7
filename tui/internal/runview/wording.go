package runview

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// phrase returns a text of the run in the scene's language: as the library translates it,
// or else rendered from its fact.
func (s *scene) phrase(f trace.Fact, text string) string {
	if translate := s.Run.Text(s.Lang).Phrase; translate != nil {
		return translate(text)
	}
	text = f.Or(text).In(string(s.Lang))
	if f.ID() == "" { // a command stays as it was sent
		return text
	}
	return duration.ReplaceAllString(text, "$1 $2")
}

// duration matches a length such as 300ms, which the player writes as 300 ms.
var duration = regexp.MustCompile(`( \d[\d.]*)(m?s)\b`)

// short returns the library's abbreviations of text.
func (s *scene) short(text string) []string {
	if f := s.Run.Text(s.Lang).Short; f != nil {
		return f(text)
	}
	return nil
}

// factForms returns the forms of an event's own text.
func (s *scene) factForms(e *trace.Event) []string {
	return slices.Concat(s.elided(s.phrase(e.Fact, e.Text)), e.Fact.Or(e.Text).Short(string(s.Lang)), s.short(e.Text))
}

// padding matches the leading zeros of a sequence number.
var padding = regexp.MustCompile(`-0{4,}(\d)`)

// elided returns text and, if that is shorter, a form without the lock's name and without
// the padding of sequence numbers.
func (s *scene) elided(text string) []string {
	short := padding.ReplaceAllString(text, "-$1")
	if key := s.line.Header.Lock; len(key) > 2 {
		short = strings.ReplaceAll(short, key+"/", "")
		short = strings.ReplaceAll(strings.ReplaceAll(short, "{"+key+"}", key), key, s.Sign.Ellipsis)
	}
	return slices.Compact([]string{text, short})
}

// rowNamed matches the condition by which an SQL statement picks its row.
var rowNamed = regexp.MustCompile(` WHERE \w+ (?:= '([^']+)'|IN (\([^)]+\)))`)

// commandForms returns the forms of a request or a notification. They drop whole words,
// and keep longest the row, or the lock if there are several.
func (s *scene) commandForms(e *trace.Event) []string {
	forms, words := s.factForms(e), strings.Fields(e.Text)
	if e.Fact.ID() != "" || len(words) < 2 {
		return forms
	}
	verb, dots := words[0], " "+s.Sign.Ellipsis
	switch m := rowNamed.FindStringSubmatch(e.Text); {
	case m != nil && m[1] != s.line.Header.Lock:
		name := m[1] + m[2]
		parts := slices.DeleteFunc(slices.Clone(s.short(e.Text)), func(f string) bool { return f == verb })
		forms = append(append(forms[:1], prefixed(name+": ", parts)...), verb+dots+m[0])
		if verb == "UPDATE" {
			forms = append(forms, verb+" "+words[1]+": "+name)
		}
		return append(forms, verb+" "+name, name)
	case len(words) > 2 && (words[1] == e.Actor || words[1] == e.Peer): // the arrow names the resource
		rest := slices.DeleteFunc(words[2:], func(w string) bool { return w == "=" })
		for n := len(rest); n > 0; n-- {
			forms = append(forms, verb+" "+strings.TrimSuffix(strings.TrimSuffix(strings.Join(rest[:n], " "), " token"), ","))
			if n == 3 && rest[1] == "token" { // the token says more than the verb
				forms = append(forms, rest[0]+", token "+rest[2], "token "+rest[2])
			}
		}
	case len(s.line.Locks) > 1 && slices.Contains(s.line.Locks, words[1]):
		verb = strings.TrimSuffix(verb, ".lua")
		tail := words[1][strings.IndexByte(words[1], ':')+1:]
		return []string{forms[0], verb + " " + words[1], verb + " " + tail, tail}
	case verb == "SET" && len(words) > 3:
		options := strings.Join(words[3:], " ")
		forms = append(forms, verb+dots+" "+options, verb+" "+options, verb+" "+words[3])
	case len(s.short(e.Text)) == 0:
		words = strings.Fields(forms[len(forms)-1])
		if len(words) > 2 && words[len(words)-1] == "watch" {
			forms = append(forms, verb+" watch")
		}
		for n := min(len(words)-1, 8); n > 1; n-- {
			forms = append(forms, strings.TrimSuffix(strings.Join(words[:n], " "), dots)+dots)
		}
	}
	return append(forms, verb, strings.TrimSuffix(verb, ".lua"))
}

// replyForms returns the forms of a reply, or nil if the event has none.
func (s *scene) replyForms(e *trace.Event) []string {
	if e.Reply == "" {
		return nil
	}
	if _, err := strconv.Atoi(e.Reply); err == nil && e.Sent().Name == "PUBLISH" {
		return s.forms(listeners, e.Reply)
	}
	forms := append(s.elided(e.Reply), s.short(e.Reply)...)
	if head, _, more := strings.Cut(forms[len(forms)-1], ", "); more {
		forms = append(forms, head+","+s.Sign.Ellipsis)
	}
	if e.Reply == "1" && len(e.Changes) == 1 && e.Changes[0].Deleted {
		forms = slices.Insert(forms, 0, e.Reply+s.tr(txt.Colon)+s.tr(wasDeleted))
	}
	return forms
}

// reply returns an event's reply for use in a sentence.
func (s *scene) reply(e *trace.Event) string {
	if forms := s.replyForms(e); forms != nil && len(e.Changes) == 0 {
		return forms[0]
	}
	return e.Reply
}

// actionForms returns an action as the script has it, without its options, and as a verb.
func actionForms(text string, a trace.Action) []string {
	return []string{text, strings.Join(slices.Concat([]string{a.Verb}, a.Args), " "), a.Verb}
}

package traceview

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// incident returns the forms of what happens in a step without an arrow, and the text that
// joins them to the actor's name.
func (s *stepView) incident(e *trace.Event) (forms []string, separator string) {
	switch id := e.Fact.ID(); {
	case e.Kind == trace.KindCall:
		return s.begins(e), " "
	case e.Kind == trace.KindReturn:
		if forms = s.ends(e); forms != nil {
			return forms, " "
		}
	case id == "lease-over":
		return s.forms(s.leaseEnd(e)), s.tr(possessive)
	case id == "key-expires" && len(s.timeline.Locks) == 1 && len(e.Changes) == 1 && e.Changes[0].Key == s.timeline.Header.Lock:
		return s.forms(keyExpires), s.tr(txt.Colon)
	case e.Fact.Predicate():
		return s.factForms(e), " "
	}
	return s.factForms(e), s.tr(txt.Colon)
}

// leaseEnd distinguishes a lease that ran out from one that was lost before its deadline.
func (s *stepView) leaseEnd(e *trace.Event) i18n.Text {
	if actor, known := s.timeline.Actor(e.Actor); known {
		if l, expires := s.timeline.Lease(e.Step-1, actor); expires && l.Until <= e.At {
			return leaseExpired
		}
	}
	return leaseLost
}

// begins words the start of an action.
func (s *stepView) begins(e *trace.Event) []string {
	a := e.Act()
	object := strings.Join(a.Args, " ")
	switch a.Verb {
	case "acquire", "try", "release", "renew":
		object = s.lockOf(a)
	case "write":
		for name, value := range a.Options {
			object = max(object, name+" = "+value)
		}
	case "work":
		if d, err := time.ParseDuration(object); err == nil {
			object = i18n.Duration(d)
		}
	}
	if text := actionTexts[a.Verb]; !text.IsZero() {
		return s.forms(text, object)
	}
	forms := actionForms(e.Text, a)
	return append(s.forms(starts, e.Text), forms[1:]...)
}

// lockOf names the lock of an action.
func (s *stepView) lockOf(a trace.Action) string {
	switch {
	case slices.Contains(a.Flags, "read"):
		return s.tr(readLock)
	case slices.Contains(a.Flags, "write"):
		return s.tr(writeLock)
	}
	return cmp.Or(a.Options["on"], s.tr(theLock))
}

// ends words the usual ends of an action, and returns nil for the others.
func (s *stepView) ends(e *trace.Event) []string {
	switch a, id := e.Act(), e.Fact.ID(); {
	case strings.HasPrefix(id, "granted") || timeline.Granted(e, e.Actor) && a.Verb != "renew":
		return s.forms(has, s.lockOf(a))
	case id == "not-acquired":
		return s.forms(wasRefused)
	case id == "not-held":
		return s.forms(notHeld)
	case id != "ok":
		return nil
	case a.Verb == "work":
		return s.forms(workDone)
	case a.Verb == "release":
		return s.forms(hasReleased, s.lockOf(a))
	default:
		return s.forms(finishes, a.Verb)
	}
}

// notes returns the forms of a row without an arrow. If an action ends in it and the next
// begins, the end matters more, except while the cursor is on the beginning.
func (s *stepView) notes(r row) []string {
	forms, _ := s.incident(s.timeline.Trace.Event(r.step))
	if r.count > 1 || r.first == r.step {
		return forms
	}
	before, _ := s.incident(s.timeline.Trace.Event(r.first))
	both := combine(before[:1], s.tr(clause), forms[:min(2, len(forms))])
	if r.step == s.Step {
		return append(both, forms...)
	}
	return append(both, before...)
}

// subject names the client of a row, or counts the steps of a crowd.
func (s *stepView) subject(r row) string {
	if r.count > 1 {
		return strconv.Itoa(r.count) + "×"
	}
	if actor := s.Run.steps[r.step].subject; actor >= 0 {
		return s.Run.name(int(actor))
	}
	return ""
}

// namesItself reports whether an event gives the value of a resource by the resource's name.
func namesItself(e *trace.Event) bool {
	return e.Fact.ID() == "key-is" && slices.Index(e.Fact.Args(), trace.Literal(e.Actor)) == 0
}

// brief returns the forms of a row that name its actors, for use without lanes.
func (s *stepView) brief(r row) []string {
	m, ok := s.message(r)
	if !ok {
		who := s.subject(r)
		if _, separator := s.incident(s.timeline.Trace.Event(r.first)); r.count > 1 {
			who += " "
		} else if namesItself(s.timeline.Trace.Event(r.first)) {
			who = ""
		} else if who != "" {
			who += separator
		}
		return prefixed(who, s.notes(r))
	}
	if r.count > 1 {
		if client := s.Run.name(int(s.Run.steps[r.step].subject)); m.from == client {
			m.from = s.subject(r)
		} else {
			m.to = s.subject(r)
		}
	}
	arrow, separator := s.Sign.To, s.tr(clause)
	if m.flying {
		arrow = s.Sign.Dash + s.Sign.OpenRight
	}
	switch e := s.timeline.Trace.Event(r.step); {
	case e.Kind != trace.KindExec:
	case e.Write != nil && e.Write.Accepted && e.Sent().Name == "WRITE": // the reply only repeats the value
		m.replies = nil
	case strings.Contains(e.Text, " = "): // a second equals sign would be misread
		separator = s.tr(withReply)
	default:
		separator = " = "
	}
	if m.replies != nil {
		m.labels = combine(m.labels, separator, m.replies)
	}
	return combine([]string{m.from + " " + arrow + " " + m.to, m.from}, s.tr(txt.Colon), m.labels)
}

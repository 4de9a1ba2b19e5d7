package realdb

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// history is what a run has done to its database, in order. A server cannot show its locks and snapshots, so its state
// is known only by its history. Two histories lead to the same state if they differ only in the order of neighbours
// that commute.
type history []entry

// entry is a statement with its answer, the late answer to a statement that has waited, or the end of a session.
type entry struct {
	session int
	class   class
	text    string
}

// class decides with which entries of other sessions an entry commutes. Unless a file is simple, every entry has
// the class other.
type class int

const (
	begin       class = iota // which does nothing on the server until the next statement
	timedBegin               // on PostgreSQL, where it fixes the value of a now() that the file uses
	read                     // a query that takes no lock, and sees nothing uncommitted
	uncommitted              // any other statement about rows, within a transaction
	end                      // COMMIT or ROLLBACK
	other
)

func (c class) commutesWith(o class) bool {
	c, o = min(c, o), max(c, o)
	switch c {
	case begin:
		return true
	case timedBegin:
		return o == read || o == uncommitted || o == end
	case read:
		return o == read || o == uncommitted
	}
	return false
}

// after returns the history with one more frame. before is the view at the end of the history.
func (h history) after(f *frame, before *view, t traits) history {
	h, in := slices.Clone(h), f.input
	switch {
	case in.kind == sendStatement:
		h = append(h, statementEntry(f, before, t))
	case in.kind == closeSession:
		h = append(h, entry{in.number, other, "closed"})
	case len(f.outputs) > 0 || !reflect.DeepEqual(f.view.sessions, before.sessions):
		// Most of PostgreSQL's searches for a deadlock find none, and change nothing. A timer belongs to no session,
		// but any will do, because its class keeps it in its place.
		h = append(h, entry{0, other, fmt.Sprint("timer ", in.number)})
	}
	for _, out := range f.outputs {
		if out.kind == answerStatement && !in.isAnsweredBy(out) {
			h = append(h, entry{out.number, other, "woken: " + answerText(out.answer)})
		}
	}
	return h
}

func (in input) isAnsweredBy(out output) bool {
	return in.kind == sendStatement && out.kind == answerStatement && out.number == in.number
}

// statementEntry returns the entry of a frame's statement. Its text has the answer, so that no two histories are equal
// in which a client has learnt different things.
func statementEntry(f *frame, before *view, t traits) entry {
	in, succeeded, held := f.input, false, false
	outcome := fmt.Sprint("waits ", in.statement.Hold)
	if i := slices.IndexFunc(f.outputs, in.isAnsweredBy); i >= 0 {
		a := f.outputs[i].answer
		outcome, succeeded, held = answerText(a), a.Err == nil, a.Autocommit == simsql.Held
	}
	e := entry{in.number, other, keyOf(in.statement) + ": " + outcome}
	outline, open := sqltext.Outline(in.statement.Text), before.session(in.number).state.State != ""
	switch {
	case !t.simple():
	case held && t.volatile && t.onPostgres: // it fixes the value of its now(), as a BEGIN does
	case held:
		e.class = uncommitted
	case !open && succeeded && simpleBegin.MatchString(outline) && t.volatile && t.onPostgres:
		e.class = timedBegin
	case !open && succeeded && simpleBegin.MatchString(outline):
		e.class = begin
	case succeeded && isPlainRead(outline): // an error would abort the transaction, and free its locks
		e.class = read
	case open && aboutRows.MatchString(outline):
		e.class = uncommitted
	case open && simpleEnd.MatchString(outline):
		e.class = end
	}
	return e
}

// answerText returns all that a client can keep of an answer. An error's message can have the ids of processes.
func answerText(a simsql.Answer) string {
	return fmt.Sprintf("%s %d %t %#v", state(a.Err), a.Affected, a.Autocommit == simsql.Held, a.Rows)
}

// text returns a text that is equal for two histories if they differ only in the order of neighbours that commute.
// It lists the entries of each client, each with the number of entries of the other clients that must come before it.
func (h history) text(client func(session int) string) string {
	names := make([]string, len(h))
	lists := map[string][]string{}
	for i, e := range h {
		names[i] = client(e.session)
		seen, follows := map[string]int{}, map[string]int{}
		for j, earlier := range h[:i] {
			seen[names[j]]++
			if names[j] != names[i] && !e.class.commutesWith(earlier.class) {
				follows[names[j]] = seen[names[j]]
			}
		}
		lists[names[i]] = append(lists[names[i]], fmt.Sprint(follows, e.text))
	}
	var text strings.Builder
	for _, name := range slices.Sorted(maps.Keys(lists)) {
		fmt.Fprintf(&text, "%s: %q\n", name, lists[name])
	}
	return text.String()
}

package truth

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/extras"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/layout"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/sentence"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// statementChecks holds the labels of a scenario's own statements.
var statementChecks = map[string]check{
	"statement-got": func(c claim, p []string) bool { return c.namesStatement(p[0]) && p[1] == c.e.Reply },
	"statement-fails": func(c claim, p []string) bool {
		return c.namesStatement(p[0]) && c.proves(`→ error: .*(?i:`+errorTexts[p[1]]+`)`)
	},
	"keeps": func(c claim, p []string) bool {
		column := slices.Index(c.next(trace.KindReturn).AllKept(), trace.Variable{Name: p[0], Value: p[1]})
		if column < 0 || c.e.Reply == "no row" {
			return column >= 0 && p[1] == trace.Null
		}
		row, _, _ := strings.Cut(c.e.Reply, ";")
		return strings.Split(row, ", ")[column] == p[1]
	},
	"keeps-more":     plainly(func(c claim) bool { return len(c.next(trace.KindReturn).AlsoKept) > 0 }),
	"statement-sets": func(c claim, p []string) bool { return c.namesStatement(p[0]) },
	"locks-rows":     plainly(func(c claim) bool { return c.proves(`(?i) FOR (UPDATE|SHARE)`) && c.e.Reply != "no row" }),
	"locks-and":      plainly(func(c claim) bool { return c.says(sentence.Say("locks-rows")) }),
	"takes-snapshot": func(c claim, p []string) bool {
		return p[0] == command(c.statement()) && c.beginsStatement() && c.precedesCommitThatItMisses()
	},
	"misses": func(c claim, p []string) bool { return !slices.ContainsFunc(listed(p[0]), c.hasNoUncommittedWrite) },
	"outdated": func(c claim, p []string) bool {
		return p[0] != c.e.Reply && strings.Contains(c.session(c.e, c.e.Peer).Sees, c.table()+"#")
	},
	"waits-behind": func(c claim, p []string) bool { return c.namesLane(c.To, p[0]) && c.waitsFor(p[1]) },
}

// errorTexts holds a part of the database's message for each reason that a label gives.
var errorTexts = map[string]string{
	"duplicate key": "duplicate", "transaction aborted": "aborted", "deadlock": "deadlock",
	"lock timeout": "timeout", "row locked": "could not", "conflict": "serialize",
}

func (c claim) namesStatement(name string) bool {
	return name == command(c.e) || name == "lock" && c.proves(lockingSQL) || name == "unlock" && c.proves(unlockingSQL)
}

const (
	lockingSQL   = `^SELECT (GET_LOCK|pg_\w*_lock)\(.*`
	unlockingSQL = `^SELECT (RELEASE_LOCK|pg_\w*_unlock)\(.*`
)

var tableName = regexp.MustCompile(`FROM (\w+)`)

// table returns the table that the sign's query reads.
func (c claim) table() string { return tableName.FindStringSubmatch(c.e.Text)[1] }

// session returns a client's session after an event of its database.
func (c claim) session(e *trace.Event, client string) trace.SessionChange {
	for _, s := range c.after(e).SessionsOf(e.Actor) {
		if s.Actor == client {
			return s
		}
	}
	return trace.SessionChange{}
}

// hasNoUncommittedWrite reports whether a client cannot be the one whose write the sign's query has missed.
func (c claim) hasNoUncommittedWrite(client string) bool {
	return client == c.e.Peer || !strings.Contains(c.session(c.e, client).Sees, c.table()+"#")
}

// statement returns the execution of the statement that the sign's step executes or holds up, or an empty event.
func (c claim) statement() *trace.Event {
	if c.e.Hold != nil {
		return c.part(&trace.Event{Msg: c.e.Hold.Msg}, trace.KindExec)
	}
	return c.exec()
}

// beginsStatement reports whether the sign's statement is of its lane, and has not waited before its step.
func (c claim) beginsStatement() bool {
	e := c.statement()
	waited := func(w *trace.Event) bool { return w.Hold != nil && w.Hold.Msg == e.Msg }
	return c.in(c.Lane, e.Peer) && !slices.ContainsFunc(c.events[:c.e.Step], waited)
}

// precedesCommitThatItMisses reports whether the sign's client sees all committed rows at its step, and falls behind
// later in the same transaction.
func (c claim) precedesCommitThatItMisses() bool {
	client := c.statement().Peer
	for _, e := range c.events[c.e.Step+1:] {
		if e.Actor != c.e.Actor {
			continue
		}
		s := c.session(e, client)
		if s.State == "" || s.Sees != "" {
			return s.Sees != "" && c.session(c.e, client).Sees == ""
		}
	}
	return false
}

// inTransaction reports whether the sign begins with a transaction, and its client ends none before the sign does.
func (c claim) inTransaction() bool {
	ends := func(e *trace.Event) bool {
		rolledBack := e.Actor == c.e.Actor && slices.ContainsFunc(e.Sessions, func(s trace.SessionChange) bool {
			return s.Gone && s.Actor == c.name()
		})
		return c.run.OwnSQL && rolledBack
	}
	last := c.eventOf(c.End - 1)
	return executes("BEGIN", "START")(c) && !slices.ContainsFunc(c.events[c.e.Step:last.Step+1], ends)
}

func TestSigns_incidents(t *testing.T) {
	for id, want := range map[string][]string{
		"unlock-before-commit": {"n = 0, misses A1's uncommitted write", "send the mail", "2"},
		"check-before-lock":    {"n = 0", "2"},
		"snapshot-before-lock": {"SELECT takes the snapshot", "b = 100 from an old snapshot, really 20", "-60"},
		"unlock-in-aborted": {
			"INSERT fails: duplicate key", "unlock fails: transaction aborted", "waits for A: an advisory lock",
		},
	} {
		labels := labelsOf(open(t, extras.Content(nil), "incidents/"+id, "bug"))
		for _, label := range want {
			if !slices.Contains(labels, label) {
				t.Errorf("%s: no label %q among %q", id, label, labels)
			}
		}
	}
}

func labelsOf(r Run) (labels []string) {
	for _, s := range signsOf(r.Scene) {
		if len(s.Forms) > 0 {
			labels = append(labels, s.Forms[0].En)
		}
	}
	return labels
}

// A query misses only a change that would alter its answer.
func TestSigns_missesOnlyWhatMatters(t *testing.T) {
	const story = `sql CREATE TABLE t (id INT PRIMARY KEY, n INT, other INT)
sql INSERT INTO t VALUES (1, 0, 0), (2, 0, 0)
client A: at 5ms BEGIN; %s; work 10ms; %s
client B: BEGIN; a = SELECT n FROM t WHERE id = 1; work 5ms; b = SELECT n FROM t WHERE id = 1; work 20ms;
    c = SELECT n FROM t WHERE id = 1; COMMIT`
	for _, c := range []struct{ write, end, want string }{
		{"UPDATE t SET n = 5 WHERE id = 1", "COMMIT", "b = 0, misses A's uncommitted write|c = 0 from an old snapshot, really 5"},
		{"DELETE FROM t WHERE id = 1", "COMMIT", "b = 0, misses A's uncommitted write|c = 0 from an old snapshot, really no row"},
		{"UPDATE t SET n = 5 WHERE id = 1", "ROLLBACK", "b = 0, misses A's uncommitted write|c = 0"},
		{"UPDATE t SET n = 5 WHERE id = 2", "COMMIT", "b = 0|c = 0"},
		{"UPDATE t SET other = 5 WHERE id = 1", "COMMIT", "b = 0|c = 0"},
	} {
		labels := labelsOf(checkFile(t, "store mysql\n"+fmt.Sprintf(story, c.write, c.end)))
		labels = slices.DeleteFunc(labels, func(l string) bool { return !regexp.MustCompile(`^[bc] = `).MatchString(l) })
		slices.Sort(labels)
		if strings.Join(labels, "|") != c.want {
			t.Errorf("%s, %s: got %q, want %q", c.write, c.end, labels, c.want)
		}
	}
}

func TestSigns_severalVariables(t *testing.T) {
	labels := labelsOf(checkFile(t, `store postgres
sql CREATE TABLE t (id INT PRIMARY KEY, s TEXT, n INT)
sql INSERT INTO t VALUES (1, 'new', 5)
client A: s, n, id = SELECT s, n, id FROM t; x, y = SELECT 1, 2; a, b = SELECT s, n FROM t WHERE id = 2; if b IS NULL stop`))
	for _, want := range []string{
		"s = 'new', n = 5, id = 1", "SELECT → x = 1, y = 2", "b = NULL, a = NULL", "b is NULL: returns early",
	} {
		if !slices.Contains(labels, want) {
			t.Errorf("no label %q among %q", want, labels)
		}
	}
}

// PostgreSQL takes the snapshot before the statement waits.
func TestSigns_snapshotBeforeWait(t *testing.T) {
	const story = `store postgres
param isolation=repeatable-read
sql CREATE TABLE t (id INT PRIMARY KEY)
sql INSERT INTO t VALUES (1)
client A[2] every 3ms: BEGIN; %s; n = SELECT count(*) FROM t; INSERT INTO t VALUES ($i + 1); COMMIT`
	for _, lock := range []string{"SELECT id FROM t WHERE id = 1 FOR UPDATE", "SELECT pg_advisory_xact_lock(1)"} {
		r := checkFile(t, fmt.Sprintf(story, lock))
		v, signs := evidenceOf(r), signsOf(r.Scene)
		i := slices.IndexFunc(signs, func(s layout.Sign) bool { return s.Says.ID == "takes-snapshot" })
		if i < 0 {
			t.Fatalf("%s: no snapshot among %q", lock, labelsOf(r))
		}
		mark := &signs[i]
		wait := v.eventOf(mark.Step).Hold
		for wait != nil && v.eventOf(mark.Step).Msg != wait.Msg {
			mark.Step, mark.End = mark.Step+1, mark.End+1
		}
		if len(v.lies(signs)) == 0 {
			t.Errorf("%s: no rule objects to a snapshot at the end of the wait", lock)
		}
	}
}

// Each story runs with every fault, before each of the first client's statements.
func TestSigns_ownSQLWithFaults(t *testing.T) {
	const tables = `sql CREATE TABLE t (id INT PRIMARY KEY, n INT)
sql INSERT INTO t VALUES (1, 0), (2, 0)
rule total <= 1: SELECT sum(n) FROM t
rule count <= 3: SELECT count(*) FROM t
until 40s
`
	const (
		counts = "n = SELECT n FROM t WHERE id = 1; if n = 0 UPDATE t SET n = n + 1 WHERE id = 1"
		group  = "client A[2] every 3ms: "
		locks  = "client A%d: BEGIN; UPDATE t SET n = 0 WHERE id = %[1]d; SELECT n FROM t WHERE id = %d FOR UPDATE; COMMIT\n"
	)
	crossed := fmt.Sprintf(locks, 1, 2) + fmt.Sprintf(locks, 2, 1)
	for name, c := range map[string]struct{ stores, story string }{
		"lease":    {"redis mysql", "param ttl=1s\n" + group + "BEGIN; acquire; " + counts + "; release; COMMIT"},
		"session":  {"zookeeper postgres", group + "acquire; BEGIN; " + counts + "; COMMIT; release"},
		"advisory": {"postgres", group + "BEGIN; SELECT pg_advisory_xact_lock(1); " + counts + "; COMMIT"},
		"tried":    {"postgres", group + "BEGIN; SELECT pg_try_advisory_lock(1); " + counts + "; COMMIT; SELECT pg_advisory_unlock(1)"},
		"named":    {"mysql", group + "BEGIN; SELECT GET_LOCK('a', 1); " + counts + "; SELECT RELEASE_LOCK('a'); COMMIT"},
		"conflict": {"postgres", "param isolation=repeatable-read\n" + group + "BEGIN; " + counts + "; COMMIT"},
		"unique":   {"mysql", group + "BEGIN; SELECT n FROM t WHERE id = 3; INSERT INTO t VALUES (3, 0); UPDATE t SET n = 0 WHERE id = 1; COMMIT"},
		"deadlock": {"mysql", crossed},
		"timer":    {"postgres", crossed},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			database := c.stores[strings.LastIndex(c.stores, " ")+1:]
			faults := []string{"", "fault pause " + database + " at 7ms for 2s"}
			end := "COMMIT"
			if name == "timer" { // A1 is the victim
				end = "ROLLBACK"
			}
			for _, verb := range []string{"SELECT", "UPDATE", end} {
				for _, form := range []string{"pause A1 before %s for 2s", "crash A1 after %s", "drop reply of A1 %s"} {
					faults = append(faults, "fault "+fmt.Sprintf(form, verb))
				}
			}
			for _, fault := range faults {
				t.Run(fault, func(t *testing.T) { checkFile(t, "store "+c.stores+"\n"+tables+c.story+"\n"+fault) })
			}
		})
	}
}

func TestRules_plantedLiesAboutSQL(t *testing.T) {
	kept := layout.Sign{}
	claiming("keeps", "n", "0")(&kept)
	for name, c := range map[string]struct {
		incident, label string // the lie replaces the first sign with that label
		lie             lie
	}{
		"otherValue":   {"check-before-lock", "n = 0", claiming("keeps", "n", "1")},
		"inventedMiss": {"check-before-lock", "n = 0", claiming("misses", kept.Says, "A2")},
		"inventedAge":  {"check-before-lock", "n = 0", claiming("outdated", kept.Says, "1")},
		"otherRule":    {"check-before-lock", "2", labelled("3")},
		"otherError":   {"unlock-in-aborted", "INSERT fails: duplicate key", claiming("statement-fails", "INSERT", "deadlock")},
		"failedAsDone": {"unlock-in-aborted", "unlock fails: transaction aborted", claiming("unlock")},
		"lateSnapshot": {"snapshot-before-lock", "b = 100 from an old snapshot, really 20", claiming("takes-snapshot", "SELECT")},
	} {
		t.Run(name, func(t *testing.T) {
			r := open(t, extras.Content(nil), "incidents/"+c.incident, "bug")
			v, signs := evidenceOf(r), signsOf(r.Scene)
			i := slices.IndexFunc(signs, func(s layout.Sign) bool { return len(s.Forms) > 0 && s.Forms[0].En == c.label })
			c.lie(&signs[i])
			if len(v.lies(signs)) == 0 {
				t.Errorf("no rule objects to %+v", signs[i])
			}
		})
	}
}

package schedule_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/explain"
	"github.com/lockstep-sim/lockstep/sim/inspect"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// evidence checks the sentences of a cause without package inspect. It reads the clients' steps, and asks the database
// through a third client.
type evidence struct {
	t      *testing.T
	sc     *script.Scenario
	run    *trace.Trace
	broken int
}

func runOf(t *testing.T, sc *script.Scenario) *trace.Trace {
	t.Helper()
	r, err := runner.Settings{Scenario: sc, Variant: sc.Variants[0].Name.Text, NoSource: true}.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return r.Trace
}

// claims has a pattern for each sentence, in which @ is a client and # is code.
var claims = map[string]func(x evidence, m []string) bool{
	"They waited for each other: @ at #, and @ at #. The database made @'s statement fail.": evidence.deadlock,
	"@ took the lock #, and @ took #. Different keys do not exclude each other.":            evidence.twoKeys,

	"@ had not finished when (its lease ran out|it lost its lock)(?:, and @ took the lock)?.": evidence.loss,

	"@ was frozen(, and its watchdog with it| before it had finished). Its lease ran out(?:, and @ took the lock)?.": evidence.frozen,

	"@ did not get the lock, and went on without it.":                              evidence.wentOn,
	"@ locked a row outside a transaction, so that lock ended with its statement.": evidence.noTransaction,
	"@ unlocked before its write was committed.":                                   evidence.unlockedEarly,
	"@ unlocked between its read and its write, and then locked again.":            evidence.unlockedBetween,
	"@ read before it had the lock.":                                               evidence.readEarly,
	"@ took its transaction's snapshot before it had the lock.":                    evidence.snapshotEarly,
	"@'s locking statement took the snapshot first, and then waited for the lock.": evidence.snapshotThenWait,

	"@ held no lock between its read and its write.": evidence.unlocked,

	"@ read # as #. Then @ changed that to #, and @ went on with the old value.":                    evidence.resourceChanged,
	"@ (?:got|read) #(?: from #)?. Then @ changed that to #, and @ went on with the old value.":     evidence.answerChanged,
	"@ (?:got|read) #(?: from #)?. That came from its old snapshot, and the committed data gave #.": evidence.oldSnapshot,
	"@ (?:got|read) #(?: from #)?. That missed a write that @ had not yet committed.":               evidence.uncommitted,

	"After @'s read, @ changed the data: # went from # to #. @ went on with what it had read.": evidence.columnChanged,
}

var wildcards = strings.NewReplacer("@", "([AB])", "#", "(`[^`]*`|no row)", ".", `\.`)

// checkCause returns the cause of a rule's first violation, after checking each of its sentences.
func checkCause(t *testing.T, sc *script.Scenario, rule string) string {
	t.Helper()
	x := evidence{t: t, sc: sc, run: runOf(t, sc)}
	for _, v := range slices.Backward(x.run.Violations()) {
		if v.Invariant == rule {
			x.broken = v.Step
		}
	}
	said := explain.Cause(inspect.CauseOf(x.run, x.broken)).En
	x.check(said, claims)
	x.wantNoNewClaim(said)
	return said
}

func (x evidence) check(said string, claims map[string]func(evidence, []string) bool) {
	t, sc := x.t, x.sc
	t.Helper()
	t.Logf("%s: %s", sc.File, said)
	rest := said
	for pattern, holds := range claims {
		m := regexp.MustCompile(wildcards.Replace(pattern)).FindStringSubmatch(rest)
		if m == nil {
			continue
		}
		rest = strings.Replace(rest, m[0], "", 1)
		for i := range m {
			m[i] = strings.Trim(m[i], "`")
		}
		if !holds(x, m[1:]) {
			t.Errorf("%s: this is not true: %s", sc.File, m[0])
		}
	}
	if strings.TrimSpace(rest) != "" {
		t.Errorf("%s: nothing checks %q", sc.File, rest)
	}
}

// steps returns a client's events of a kind up to the violation, whose texts begin as a pattern says.
func (x evidence) steps(client string, kind trace.Kind, pattern string) (found []*trace.Event) {
	text := regexp.MustCompile("^(?:" + pattern + ")")
	for step := 1; step <= x.broken; step++ {
		e := x.run.Event(step)
		isOwn := e.Actor == client || kind == trace.KindExec && e.Peer == client
		if e.Kind == kind && isOwn && text.MatchString(e.Text) {
			found = append(found, e)
		}
	}
	return found
}

// last returns the last of [evidence.steps], or an event at step 0.
func (x evidence) last(client string, kind trace.Kind, pattern string) *trace.Event {
	if found := x.steps(client, kind, pattern); found != nil {
		return found[len(found)-1]
	}
	return &trace.Event{}
}

// beginning returns a pattern for a text that may have been cut.
func beginning(text string) string {
	return strings.ReplaceAll(regexp.QuoteMeta(strings.TrimSuffix(text, "…")), " … ", " .* ")
}

// query returns the query of a sentence that begins with a client, and either an answer and a statement, or
// "variable = answer". It leaves only the answer in m[1].
func (x evidence) query(m []string) *trace.Event {
	if m[2] != "" {
		return x.last(m[0], trace.KindExec, beginning(m[2]))
	}
	x.broken = x.setting(m[0], m[1]).Step
	_, m[1], _ = strings.Cut(m[1], " = ")
	return x.last(m[0], trace.KindExec, "SELECT")
}

// setting returns the last return that sets a variable, if it has the value in "variable = value".
func (x evidence) setting(client, assignment string) *trace.Event {
	name, value, _ := strings.Cut(assignment, " = ")
	found := &trace.Event{}
	for _, e := range x.steps(client, trace.KindReturn, "") {
		if e.KeptValue(name) != "" {
			found = e
		}
	}
	if found.KeptValue(name) != value {
		return &trace.Event{}
	}
	return found
}

func (x evidence) unlocked(m []string) bool {
	read := x.last(m[0], trace.KindCall, `(read|SELECT .* FROM) `)
	write := x.last(m[0], trace.KindCall, "UPDATE|INSERT|DELETE|write|take")
	return x.steps(m[0], trace.KindCall, locking+"|do") == nil && 0 < read.Step && read.Step < write.Step
}

// committedAnswer returns the reply to a query that a third client sends, so that it arrives just before an event.
func (x evidence) committedAnswer(query, before *trace.Event) string {
	latency, _ := time.ParseDuration(x.sc.ParamsOf(&x.sc.Variants[0])["latency"])
	text := strings.TrimSuffix(query.Text, " FOR UPDATE")
	src := fmt.Sprintf("%sclient Probe: at %v %s\n", script.Format(x.sc), time.Duration(before.At)-latency*3/2, text)
	x.run = runOf(x.t, parse(x.t, "probe", src))
	x.broken = x.run.Len()
	return reply(x.last("Probe", trace.KindExec, "SELECT"))
}

func (x evidence) columnChanged(m []string) bool {
	reader, writer, name, before, after := m[0], m[1], m[2], m[3], m[4]
	set, violation := x.setting(reader, name+" = "+before), x.run.Event(x.broken)
	column := slices.IndexFunc(set.AllKept(), func(v trace.Variable) bool { return v.Name == name })
	if column < 0 || x.last(writer, trace.KindExec, "COMMIT|UPDATE").Step < set.Step {
		return false
	}
	x.broken = set.Step
	now := x.committedAnswer(x.last(reader, trace.KindExec, "SELECT"), violation)
	return strings.Split(now, ", ")[column] == after
}

func TestCause_changedColumn(t *testing.T) {
	sc := parse(t, "columns", `store postgres
sql CREATE TABLE items (id INT PRIMARY KEY, price INT, stock INT)
sql CREATE TABLE sales (id INT)
sql INSERT INTO items VALUES (1, 5, 1)
rule once <= 1: SELECT count(*) FROM sales
client A: at 5ms UPDATE items SET stock = 0; INSERT INTO sales VALUES (1)
client B: price, stock = SELECT price, stock FROM items; work 20ms; INSERT INTO sales VALUES (1)
`)
	if said := checkCause(t, sc, "once"); !strings.Contains(said, "`stock` went from `1` to `0`") {
		t.Errorf("the cause is %q", said)
	}
}

func reply(query *trace.Event) string {
	if query.Effect == trace.EffectNothing {
		return "no row"
	}
	return query.Reply
}

func (x evidence) answerChanged(m []string) bool {
	read := x.query(m)
	write := x.last(m[3], trace.KindExec, "COMMIT|UPDATE|INSERT|DELETE")
	now := x.committedAnswer(read, x.run.Event(x.broken))
	return reply(read) == m[1] && m[0] == m[5] && m[3] != m[0] && write.Step > read.Step && now == m[4] && now != m[1]
}

func (x evidence) oldSnapshot(m []string) bool {
	read := x.query(m)
	return reply(read) == m[1] && x.committedAnswer(read, read) == m[3] && m[1] != m[3]
}

func (x evidence) uncommitted(m []string) bool {
	read := x.query(m)
	afterwards := x.committedAnswer(read, x.run.Event(x.broken))
	commitsLast := x.run.Event(x.broken).Peer == m[3]
	x.broken = read.Step
	begin, write := x.last(m[3], trace.KindExec, "BEGIN"), x.last(m[3], trace.KindExec, "UPDATE|INSERT|DELETE")
	isOpen := begin.Step > x.last(m[3], trace.KindExec, "COMMIT|ROLLBACK").Step
	return reply(read) == m[1] && m[3] != m[0] && isOpen && write.Step > begin.Step && (afterwards != m[1] || commitsLast)
}

func (x evidence) resourceChanged(m []string) bool {
	call := x.last(m[0], trace.KindCall, `(\w+ = )?read `+m[1])
	shows := func(step int, value string) bool {
		for _, k := range x.run.At(step).Keys {
			if strings.Contains(k.Key, m[1]) && k.Value == value {
				return true
			}
		}
		return false
	}
	wrote := slices.ContainsFunc(x.steps(m[3], trace.KindExec, ""), func(e *trace.Event) bool {
		return e.Step > call.Step && shows(e.Step, m[4]) && !shows(e.Step-1, m[4])
	})
	got := slices.ContainsFunc(x.steps(m[0], trace.KindExec, ""), func(e *trace.Event) bool {
		return e.Step > call.Step && e.Value == m[2] && shows(e.Step, m[2])
	})
	return call.Step > 0 && got && wrote && shows(x.broken-1, m[4]) && m[2] != m[4] && m[0] == m[5] && m[3] != m[0]
}

func (x evidence) deadlock(m []string) bool {
	victim := x.run.Event(x.broken)
	x.broken = x.last(m[0], trace.KindExec, beginning(m[1])).Step
	failed := x.run.Event(x.broken)
	isWaiting := func(client, statement string) bool {
		sent := x.last(client, trace.KindSend, "")
		return sent == x.last(client, trace.KindSend, beginning(statement)) && x.last(client, trace.KindReceive, "").Step < sent.Step
	}
	return victim.Actor == m[4] && m[0] == m[4] && m[2] != m[0] && strings.Contains(strings.ToLower(failed.Reply), "deadlock") &&
		isWaiting(m[0], m[1]) && isWaiting(m[2], m[3])
}

const (
	locking   = `acquire|try|(\w+ = )?SELECT (GET_LOCK|pg_\w*advisory_(xact_)?lock|.* FOR UPDATE)`
	reading   = `(\w+ = )?(read|SELECT .* FROM) `
	unlocking = `release|SELECT (RELEASE_LOCK|pg_advisory_unlock)`
)

func (x evidence) twoKeys(m []string) bool {
	asksOnlyFor := func(client, key string) bool {
		calls := x.steps(client, trace.KindCall, locking)
		return calls != nil && !slices.ContainsFunc(calls, func(e *trace.Event) bool { return !strings.Contains(e.Text, key) })
	}
	return m[0] != m[2] && m[1] != m[3] && asksOnlyFor(m[0], m[1]) && asksOnlyFor(m[2], m[3])
}

// loss looks for a step at which the client ceases to own a lock, although it has not called release.
func (x evidence) loss(m []string) bool {
	client, taker := m[0], m[2]
	for step := 1; step <= x.broken; step++ {
		e, before, after := x.run.Event(step), x.run.At(step-1), x.run.At(step)
		for lock, truth := range before.Truth {
			actor, _ := after.Actor(client)
			if truth.Owner != client || after.Truth[lock].Owner == client || e.Peer == client && e.Kind == trace.KindExec {
				continue
			}
			taken := taker == ""
			for later := step; later <= x.broken; later++ {
				taken = taken || x.run.At(later).Truth[lock].Owner == taker
			}
			byItself := e.Kind != trace.KindExec && e.Kind != trace.KindFault
			if actor.Unfinished() && taken && (byItself || m[1] == "it lost its lock") {
				return true
			}
		}
	}
	return false
}

// frozen looks for a paused client's lease that runs out. It takes the watchdog from the scenario's parameters.
func (x evidence) frozen(m []string) bool {
	client, renews := m[0], x.sc.ParamsOf(&x.sc.Variants[0])["renew"] != "off"
	for step := 1; step <= x.broken; step++ {
		before, after := x.run.At(step-1), x.run.At(step)
		actor, _ := after.Actor(client)
		for lock, truth := range before.Truth {
			if truth.Owner == client && after.Truth[lock].Owner != client && actor.State == trace.StatePaused {
				return x.loss([]string{client, "its lease ran out", m[2]}) && (renews || !strings.Contains(m[1], "watchdog"))
			}
		}
	}
	return false
}

func (x evidence) unlockedBetween(m []string) bool {
	read, again := x.last(m[0], trace.KindCall, reading), x.last(m[0], trace.KindCall, locking)
	x.broken = again.Step
	unlock := x.last(m[0], trace.KindCall, unlocking)
	x.broken = read.Step
	return x.steps(m[0], trace.KindCall, locking) != nil && read.Step < unlock.Step
}

func (x evidence) wentOn(m []string) bool {
	attempt, answer := x.last(m[0], trace.KindReturn, "acquire|try"), x.last(m[0], trace.KindExec, locking)
	refused := attempt.Step > 0 && attempt.Outcome != "ok" || answer.Reply == "0"
	return refused && x.last(m[0], trace.KindCall, "").Step > max(attempt.Step, answer.Step)
}

func (x evidence) noTransaction(m []string) bool {
	return x.steps(m[0], trace.KindExec, ".* FOR UPDATE") != nil && x.steps(m[0], trace.KindExec, "BEGIN") == nil
}

func (x evidence) unlockedEarly(m []string) bool {
	unlock := x.last(m[0], trace.KindCall, unlocking)
	return unlock.Step > 0 && slices.ContainsFunc(x.steps(m[0], trace.KindExec, ""), func(e *trace.Event) bool {
		return e.Step > unlock.Step && len(e.Changes) > 0 && e.Request().Object != trace.ObjectLock
	})
}

func (x evidence) readEarly(m []string) bool {
	read, attempts := x.last(m[0], trace.KindCall, reading), x.steps(m[0], trace.KindCall, locking)
	return 0 < read.Step && attempts != nil && read.Step < attempts[0].Step
}

func (x evidence) snapshotEarly(m []string) bool {
	begin := x.last(m[0], trace.KindCall, "BEGIN")
	x.broken = x.last(m[0], trace.KindCall, locking).Step
	return 0 < begin.Step && begin.Step < x.last(m[0], trace.KindCall, `(\w+ = )?SELECT .* FROM`).Step
}

func (x evidence) snapshotThenWait(m []string) bool {
	calls := x.steps(m[0], trace.KindCall, "")
	lock := slices.Index(calls, x.last(m[0], trace.KindCall, locking))
	if lock < 1 || lock+1 >= len(calls) || !strings.HasPrefix(calls[lock-1].Text, "BEGIN") {
		return false
	}
	other := map[string]string{"A": "B", "B": "A"}[m[0]]
	return slices.ContainsFunc(x.steps(other, trace.KindReturn, "COMMIT"), func(commit *trace.Event) bool {
		return calls[lock].Step < commit.Step && commit.At <= calls[lock+1].At
	})
}

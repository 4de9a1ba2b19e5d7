package scenarios_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/internal/dev/dice"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

func TestOps_lessons(t *testing.T) {
	each(t, func(t *testing.T, sc *script.Scenario) {
		for _, r := range runAll(t, sc) {
			checkOps(t, r.Trace, r.Variant)
		}
	})
}

func TestOps_everyKind(t *testing.T) {
	for _, kind := range dice.Kinds() {
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			for story := range dice.Stories(t, kind, *randomSeed, max(1, *randomCases/3)) {
				checkOps(t, story.Result.Trace, story.Text)
			}
		})
	}
}

// checkOps compares the descriptions of a run's requests and sessions with its keys and owners.
func checkOps(t *testing.T, tr *trace.Trace, name string) {
	t.Helper()
	w, deadlines := tr.At(0), map[string]int64{}
	for step := 1; step <= tr.Len(); step++ {
		e := tr.Event(step)
		if fault := wrongOp(&w, e) + wrongEnd(e, deadlines); fault != "" {
			t.Fatalf("step %d, %s = %s: %s\n%+v, %s\n%s", step, e.Text, e.Reply, fault, e.Request(), e.Effect, name)
		}
		w.Apply(e)
	}
}

// wrongOp says what is wrong with the description of a request. w is the world before it.
func wrongOp(w *trace.World, e *trace.Event) string {
	op := e.Request()
	if e.Kind == trace.KindSend && (op.Purpose == "" || op.Object == "") {
		return "it has no purpose or no object"
	}
	if e.Kind != trace.KindExec {
		return ""
	}
	owned := slices.Contains(w.Holdings[trace.HoldingID{Store: e.Actor, Lock: op.Lock}].Owners, e.Peer)
	owns := owned
	for _, h := range e.Holdings {
		if h.Store == e.Actor && h.Lock == op.Lock {
			owns = slices.Contains(h.Owners, e.Peer)
		}
	}
	claims := op.Purpose == trace.PurposeTake || op.Purpose == trace.PurposeRenew // a renewal can revive a record

	alone := len(w.Trusted) == 1 // a server of an ensemble may catch up during any request
	switch {
	case e.Effect == "" && op.HeldFor == "":
		return "it has no effect"
	case op.Purpose == trace.PurposeTake && op.Lock == "":
		return "it takes no lock"
	case alone && owns && !owned && (!claims || e.Effect != trace.EffectDone):
		return "it has taken the lock"
	case alone && owned && !owns && op.Purpose != trace.PurposeRelease && e.Effect == trace.EffectDone:
		return "it has given up the lock"
	case e.Write != nil && (op.Purpose != trace.PurposeWrite || e.Write.Accepted != (e.Effect == trace.EffectDone)):
		return "its write says otherwise"
	}
	return ""
}

// wrongEnd reports a session that expires before its deadline, or without one. It keeps the
// deadlines up to date. A store that is paused ends a session late.
func wrongEnd(e *trace.Event, deadlines map[string]int64) string {
	for _, end := range e.Ends {
		until := deadlines[end.Name]
		expires := end.Object == trace.ObjectSession && end.Cause == trace.CauseExpired
		if expires && (until == 0 || e.At < until-int64(time.Microsecond)) {
			return "the session's deadline was " + trace.Instant(until)
		}
	}
	for _, d := range e.Deadlines {
		deadlines[d.Name] = d.Until
	}
	return ""
}

// typedData returns a line for each piece of typed data in a run.
func typedData(tr *trace.Trace) (lines []string) {
	for step := 1; step <= tr.Len(); step++ {
		e := tr.Event(step)
		add := func(words ...any) { lines = append(lines, strings.Join(strings.Fields(fmt.Sprintln(words...)), " ")) }
		if op := e.Request(); e.Kind == trace.KindExec {
			add(e.Peer, op.Name, op.Purpose, op.Detail, op.Object, e.Effect, e.Value, "learned", op.Learned)
		}
		if e.Hold != nil {
			add(e.Hold.Client, "waits for", e.Hold.For)
		}
		for _, m := range e.Missed {
			if m.Op != nil {
				add("unsent", m.Op.Brief, m.Op.Purpose, trace.Instant(m.Op.TTL))
			}
		}
		for _, c := range e.Watches {
			add(c.Actor, "watches", c.Owner)
		}
		for _, d := range e.Deadlines {
			add(d.Owner, d.Object, "until", trace.Instant(d.Until))
		}
		for _, end := range e.Ends {
			add(end.Owner, end.Object, end.Cause)
		}
	}
	return lines
}

func TestOps_decisiveSteps(t *testing.T) {
	for name, want := range map[string][]string{
		"redis/01":     {"unsent EXPIRE 30 take 30s"},
		"redis/08":     {"A reentrant_release release lock done learned reply"},
		"redis/16":     {"B fair_acquire take lock queued learned reply"},
		"redis/21":     {"A lock removed"},
		"redis/26":     {"A SET take lock done learned nothing", "A SET take lock done learned too-late"},
		"why/03":       {"A SELECT read data done 0 learned reply", "B INSERT take lock refused learned reply"},
		"etcd/03":      {"W1 watches H", "W2 watches W1", "W2 TXN take entry queued learned reply"},
		"etcd/04":      {"B session revoked", "B entry revoked"},
		"etcd/07":      {"A TXN release lock refused learned reply", "A REVOKE housekeeping close session nothing learned reply"},
		"etcd/10":      {"A lock until 15.003s", "A lock lapsed", "A lock taken-over"},
		"consul/02":    {"B RENEW renew session done learned reply", "A session until 35.001s", "A lock-delay until 50.001s"},
		"database/04":  {"A session until 4.007s", "A session expired", "A lock disconnected", "B waits for row"},
		"zookeeper/01": {"A session expired", "A entry closed"},
		"database/05":  {"Q waits for pool"},
	} {
		sc, err := scenarios.Load(name)
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, r := range runAll(t, sc) {
			got = append(got, typedData(r.Trace)...)
		}
		for _, line := range want {
			if !slices.Contains(got, line) {
				t.Errorf("%s lacks %q", name, line)
			}
		}
	}
}

func TestOps_deadlineAfterPings(t *testing.T) {
	const text = "store zookeeper\nparam ttl=6s\nclient A: acquire; work 30s; release\n" +
		"client B: at 1s acquire\nfault crash B at 15s"
	sc, err := script.Parse("pings.scn", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	tr := runAgain(t, sc)[0].Trace
	var last trace.Deadline
	for step := 1; step <= tr.Len(); step++ {
		e := tr.Event(step)
		if e.Kind == trace.KindExpire {
			if last.Until != e.At || trace.Instant(last.Since) != "14.001s" {
				t.Errorf("B's session expires at %d; its deadline was %+v", e.At, last)
			}
			return
		}
		if i := slices.IndexFunc(e.Deadlines, func(d trace.Deadline) bool { return d.Owner == "B" }); i >= 0 {
			last = e.Deadlines[i]
		}
	}
	t.Error("no session expires")
}

func TestOps_resourceNamedMark(t *testing.T) {
	for kind, want := range map[string]string{"plain": "", "fenced-by-mark": "WRITE mark = 7 if signer A#1"} {
		text := "resource mark=0\nparam resource=" + kind + "\nclient A: acquire; read mark; write mark=7; release"
		sc, err := script.Parse("mark.scn", []byte(text))
		if err != nil {
			t.Fatal(err)
		}
		tr := runAgain(t, sc)[0].Trace
		var got []string
		for step := 1; step <= tr.Len(); step++ {
			if e := tr.Event(step); e.Write != nil {
				got = append(got, e.Op.Signed)
			}
		}
		if !slices.Equal(got, []string{want}) {
			t.Errorf("%s: got %q, want %q", kind, got, want)
		}
	}
}

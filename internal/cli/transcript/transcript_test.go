package transcript_test

import (
	"errors"
	"strings"
	"testing"
	"unicode"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/cli/transcript"
	"github.com/lockstep-sim/lockstep/internal/dev/golden"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

const ms = 1_000_000

// everyKind is a run with an event of every kind, and every sort of change.
func everyKind() *trace.Trace {
	doing := "work 1s"
	events := []trace.Event{
		{Actor: "stock", Kind: trace.KindNote, Fact: trace.NewFact("key-is", "stock", 1), Changes: []trace.KeyChange{{Store: "stock", Key: "stock", Value: "1"}}},
		{Actor: "A", Kind: trace.KindCall, Text: "work 1s", Doing: &doing},
		{Actor: "A", Kind: trace.KindSend, Text: "SET k A#1", Peer: "redis", Msg: 1, Source: trace.Source{File: "impl/x/y.go", Line: 7}},
		{At: ms, Actor: "redis", Kind: trace.KindExec, Text: "SET k A#1", Reply: "OK", Peer: "A", Msg: 1,
			Changes:  []trace.KeyChange{{Store: "redis", Key: "k", Value: "A#1", Expires: 301 * ms}, {Store: "redis", Key: "n", Value: "1"}},
			Holdings: []trace.Holding{{Store: "redis", Lock: "k", Owners: []string{"A"}, Grant: "A#1"}}},
		{At: 2 * ms, Actor: "A", Kind: trace.KindReceive, Text: "SET k A#1", Reply: "OK", Peer: "redis", Msg: 1},
		{At: 2 * ms, Actor: "A", Kind: trace.KindReturn, Fact: trace.NewFact("granted-until", "acquire", "A#1", "300ms"),
			Beliefs: []trace.Belief{{Actor: "A", Lock: "k", Holds: true, Owner: "A#1", Until: 300 * ms}}},
		{At: 3 * ms, Actor: "redis", Kind: trace.KindPush, Fact: trace.NewFact("published", "ch"), Peer: "B", Msg: 2},
		{At: 4 * ms, Actor: "B", Kind: trace.KindReceive, Fact: trace.NewFact("published", "ch"), Peer: "redis", Msg: 2},
		{At: 5 * ms, Actor: "B", Kind: trace.KindSend, Text: "DEL k", Peer: "redis", Msg: 3},
		{At: 6 * ms, Actor: "B", Kind: trace.KindLost, Fact: trace.NewFact("message-lost", trace.NewFact("request")), Peer: "redis", Msg: 3},
		{At: 7 * ms, Actor: "A", Kind: trace.KindFault, Fact: trace.NewFact("pause", "2s"), State: trace.StatePaused},
		{At: 301 * ms, Actor: "redis", Kind: trace.KindExpire, Fact: trace.NewFact("key-expires", "k"),
			Changes: []trace.KeyChange{{Store: "redis", Key: "k", Deleted: true}}, Holdings: []trace.Holding{{Store: "redis", Lock: "k"}}},
		{At: 2007 * ms, Actor: "A", Kind: trace.KindResume, Fact: trace.NewFact("resume"), State: trace.StateRunning},
		{At: 2007 * ms, Actor: "A", Kind: trace.KindBelief, Fact: trace.NewFact("lease-over", trace.NewFact("lock-lost")),
			Beliefs: []trace.Belief{{Actor: "A", Lock: "k"}}},
		{At: 2008 * ms, Actor: "B", Kind: trace.KindReturn, Fact: trace.NewFact("granted", "acquire", "B#1"),
			Beliefs: []trace.Belief{{Actor: "B", Lock: "k", Holds: true, Owner: "B#1"}},
			Violations: []trace.Violation{{Invariant: "mutual-exclusion", Reason: "A and B believe that they hold k",
				Fact: trace.NewFact("several-believe", trace.And([]string{"A", "B"}), "k")}}},
		{At: 2009 * ms, Actor: "A", Kind: trace.KindReturn, Fact: trace.NewFact("not-held", "release"), Reply: "release k: lock not held"},
		{At: 700_000 * ms, Kind: trace.KindNote, Fact: trace.NewFact("bound-reached"),
			Violations: []trace.Violation{{Invariant: "eventual-release", Reason: "k is still taken by B, which has been gone for 1m0s",
				Fact: trace.NewFact("holder-gone", "k", "B", "1m0s")}}},
	}
	for i := range events {
		events[i].Step = i + 1
		events[i].Text += events[i].Fact.String()
	}
	marks := []trace.Mark{{Name: "granted", At: 2 * ms}, {Name: "untold", At: 3 * ms}, {Name: "expired", At: 300 * ms}, {Name: "again", At: 301 * ms}}
	return trace.New(trace.Header{Scenario: "x/01", Variant: "v", Lock: "k", End: 700_000 * ms, Actors: []trace.Actor{
		{Name: "A", Role: trace.RoleClient}, {Name: "redis", Role: trace.RoleStore}, {Name: "B", Role: trace.RoleClient},
	}}, events, marks)
}

func result(expects ...runner.Outcome) *runner.Result {
	word := func(s string) script.Word { return script.Word{Text: s} }
	return &runner.Result{
		Scenario: &script.Scenario{ID: "x/01-every-kind", Title: "Every kind", Variants: []script.Variant{
			{Name: word("v"), Verdict: script.GoesWrong, Violates: []script.Word{word("mutual-exclusion"), word("eventual-release")}},
			{Name: word("w"), Verdict: script.StaysRight},
			{Name: word("x"), Verdict: script.DataRight, Violates: []script.Word{word("mutual-exclusion")}},
		}},
		Variant: "v", Trace: everyKind(), Expects: expects,
	}
}

var met = runner.Outcome{Line: 7, Text: "violation mutual-exclusion", Status: runner.Met, Got: "violation mutual-exclusion"}

const lessonText = `# %

Question?

## what
x
## why
x
## instead
x
## remember
- x
## source
x
## mark start
The beginning.
## mark granted
A has it.
## mark expired variant=v
Over, in two

paragraphs.
## mark expired
Never told.
## mark again
Once more.
`

func lesson(t *testing.T, title string, lang i18n.Lang) *syllabus.Lesson {
	t.Helper()
	l, err := syllabus.Parse("l.md", []byte(strings.Replace(lessonText, "%", title, 1)))
	if err != nil {
		t.Fatal(err)
	}
	l.Lang = lang
	return l
}

func TestTranscriptOfEveryKindOfEvent(t *testing.T) {
	for _, tt := range []struct {
		golden string
		opts   transcript.Options
	}{
		{"en.txt", transcript.Options{Lang: i18n.English}},
		{"zh.txt", transcript.Options{Lang: i18n.Chinese}},
		{"en-lesson.txt", transcript.Options{Lang: i18n.English, Lesson: lesson(t, "The lesson", i18n.English)}},
		{"zh-lesson.txt", transcript.Options{Lang: i18n.Chinese, Lesson: lesson(t, "这一课", i18n.Chinese)}},
	} {
		t.Run(tt.golden, func(t *testing.T) { golden.Check(t, "testdata/"+tt.golden, text(t, result(met), tt.opts)) })
	}
}

func TestTheTranscriptTellsWhatTheServersSayTogether(t *testing.T) {
	has := func(store string, owners ...string) trace.Event {
		return trace.Event{Actor: store, Kind: trace.KindNote, Holdings: []trace.Holding{{Store: store, Lock: "k", Owners: owners}}}
	}
	dies := func(store string) trace.Event {
		return trace.Event{Actor: store, Kind: trace.KindFault, State: trace.StateCrashed,
			Changes: []trace.KeyChange{{Store: store, Key: "k", Deleted: true}}}
	}
	for _, c := range []struct {
		name    string
		servers int
		events  []trace.Event
		en, zh  []string
	}{
		{"shared", 1, []trace.Event{has("n1", "A"), has("n1", "A", "B"), has("n1")},
			[]string{"n1: k belongs to A\n", "n1: k belongs to A, B together\n", "n1: k is free\n"},
			[]string{"n1：k 由 A、B 共同持有\n"}},
		{"down", 1, []trace.Event{has("n1", "A"), dies("n1")},
			[]string{"n1: k is not reachable\n", "n1: no server can say who owns k\n"},
			[]string{"n1：k 无法访问\n", "n1：没有服务器能确定 k 的持有者\n"}},
		{"a majority", 3, []trace.Event{has("n1", "A"), has("n2", "A"), dies("n2")},
			[]string{"n2: k belongs to A, by 2 of 3 servers\n", "n2: no majority has k; of 3 servers A has 1, 1 down\n"},
			[]string{"n2：k 由 A 持有（2/3 台服务器）\n", "n2：没有客户端在过半数的服务器上持有 k；3 台中 A 有 1 台、宕机 1 台\n"}},
	} {
		r := result(met)
		var actors []trace.Actor
		for _, name := range []string{"n1", "n2", "n3"}[:c.servers] {
			actors = append(actors, trace.Actor{Name: name, Role: trace.RoleStore})
		}
		for i := range c.events {
			c.events[i].Step = i + 1
		}
		r.Trace = trace.New(trace.Header{Actors: actors}, c.events, nil)
		for lang, want := range map[i18n.Lang][]string{i18n.English: c.en, i18n.Chinese: c.zh} {
			got := text(t, r, transcript.Options{Lang: lang})
			for _, line := range want {
				if strings.Count(got, line) != 1 {
					t.Errorf("%s: not once %q in\n%s", c.name, line, got)
				}
			}
		}
	}
}

func text(t *testing.T, r *runner.Result, opts transcript.Options) string {
	t.Helper()
	var b strings.Builder
	if err := transcript.Write(&b, r, opts); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestEndSaysWhatCameOfTheExpectations(t *testing.T) {
	failed := runner.Outcome{Line: 9, Text: "A.release = ok", Status: runner.Failed, Got: "not-held"}
	other := runner.Outcome{Line: 11, Text: "B.acquire.at = 1s", Status: runner.NotApplicable, Got: "2s"}
	unwritten := runner.Outcome{
		Line: 5, Text: "harmless-violation mutual-exclusion", Status: runner.Failed,
		Got: "violation mutual-exclusion", Why: "nothing is written",
	}
	for _, tt := range []struct {
		name    string
		lang    i18n.Lang
		expects []runner.Outcome
		want    string
	}{
		{"met", i18n.English, []runner.Outcome{met}, "  line 7, ok: violation mutual-exclusion\n1 of 1 met.\n"},
		{"failed", i18n.English, []runner.Outcome{met, failed},
			"  line 9, FAILED: A.release = ok; got: not-held\n1 of 2 failed.\n"},
		{"with a reason in Chinese", i18n.Chinese, []runner.Outcome{unwritten},
			"  第 5 行，不符合：harmless-violation mutual-exclusion；实际：violation mutual-exclusion，而且没有写入任何数据\n1 条中有 1 条不符合。\n"},
		{"not applicable", i18n.English, []runner.Outcome{met, other},
			"  line 11, not applicable to the changed parameters: B.acquire.at = 1s; got: 2s\n" +
				"1 of 2 are met; the others do not apply to the changed parameters.\n"},
		{"failed in Chinese", i18n.Chinese, []runner.Outcome{met, failed, other},
			"  第 9 行，不符合：A.release = ok；实际：not-held\n  第 11 行，不适用于改动后的参数：B.acquire.at = 1s；实际：2s\n2 条中有 1 条不符合。\n"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			got := text(t, result(tt.expects...), transcript.Options{Lang: tt.lang})
			if !strings.HasSuffix(got, tt.want) {
				t.Errorf("got the end\n%s\nwant\n%s", got[strings.LastIndex(got, "\n\n"):], tt.want)
			}
		})
	}
}

func TestHeadTellsTheVerdict(t *testing.T) {
	for variant, want := range map[string]string{
		"v": "Variant v, which has to break: mutual-exclusion, eventual-release\n",
		"w": "Variant w, which must break nothing\n",
		"x": "Variant x, which has to keep the data right and to break: mutual-exclusion\n",
	} {
		r := result(met)
		r.Variant = variant
		if got := text(t, r, transcript.Options{Lang: i18n.English}); !strings.Contains(got, want) {
			t.Errorf("%q is not in\n%s", want, got)
		}
	}
}

func TestHeadNamesChangedParameters(t *testing.T) {
	r := result(met)
	r.Variant, r.Changed = "w", []string{"ttl", "work"}
	got := text(t, r, transcript.Options{Lang: i18n.English})
	want := "x/01-every-kind: Every kind\nVariant w, which must break nothing\nChanged parameters: ttl, work\n\n"
	if !strings.HasPrefix(got, want) {
		t.Errorf("got the head\n%s\nwant\n%s", got[:len(want)], want)
	}
}

func TestLanguagesHaveTheSameWords(t *testing.T) {
	en := text(t, result(met), transcript.Options{Lang: i18n.English})
	zh := text(t, result(met), transcript.Options{Lang: i18n.Chinese})
	if a, b := strings.Count(en, "\n"), strings.Count(zh, "\n"); a != b {
		t.Errorf("%d lines in English, %d in Chinese", a, b)
	}
	if strings.Contains(en+zh, "%!") {
		t.Error("a format has the wrong arguments")
	}
}

// TestScenariosAreToldInFull looks for every step and violation of real runs.
func TestScenariosAreToldInFull(t *testing.T) {
	for _, id := range sweep.Sample(scenarios.List()) {
		sc, err := scenarios.Load(id)
		if err != nil {
			t.Fatal(err)
		}
		results, err := runner.Settings{Scenario: sc}.RunAll(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range results {
			for _, lang := range syllabus.Langs {
				checkComplete(t, r, text(t, r, transcript.Options{Lang: lang}))
			}
		}
	}
}

func checkComplete(t *testing.T, r *runner.Result, got string) {
	t.Helper()
	at := 0
	for i := 1; i <= r.Trace.Len(); i++ {
		e := r.Trace.Event(i)
		start := strings.Index(got[at:], "  "+trace.Instant(e.At)+" ")
		if start < 0 {
			t.Fatalf("%s, %s: step %d is missing", r.Scenario.ID, r.Variant, i)
		}
		at += start + 1
		for _, v := range e.Violations {
			if !strings.Contains(got[at:], v.Invariant) {
				t.Errorf("%s, %s: the violation of %s is missing", r.Scenario.ID, r.Variant, v.Invariant)
			}
		}
	}
	control := func(c rune) bool { return c != '\n' && unicode.IsControl(c) }
	if strings.ContainsFunc(got, control) || strings.Contains(got, "%!") {
		t.Errorf("%s, %s: control characters or broken formats", r.Scenario.ID, r.Variant)
	}
}

type closedPipe struct{}

var errClosed = errors.New("closed pipe")

func (closedPipe) Write([]byte) (int, error) { return 0, errClosed }

func TestErrorOfTheWriterIsReturned(t *testing.T) {
	if err := transcript.Write(closedPipe{}, result(met), transcript.Options{Lang: i18n.English}); !errors.Is(err, errClosed) {
		t.Errorf("got %v", err)
	}
}

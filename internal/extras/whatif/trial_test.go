package whatif

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline/moment"
	"github.com/lockstep-sim/lockstep/sim/script"
)

func TestTry_effect(t *testing.T) {
	for _, tt := range []struct {
		x       *Experiment
		want    string
		verdict catalog.Verdict
		matters bool
	}{
		{safeRelease("pause A at 102ms for 300ms"), "At 303 ms, A and B", catalog.GoesWrong, true},
		{safeRelease("pause A at 102ms for 50ms"), "Every step ends as before.", catalog.StaysRight, false},
		{safeRelease("crash A at 1h"), "never reaches", catalog.StaysRight, false},
		{safeRelease("ttl=600ms"), `"ok" instead of "not-held". B gets the lock at 405 ms instead of 303 ms`, catalog.StaysRight, true},
		{experiment("redis/02", "del", "work=200ms"), `No rule breaks now. Without the change, "only the owner may release a lock" breaks`, catalog.StaysRight, true},
		{experiment("redis/02", "del", "pause A at 102ms for 300ms"), "At 303 ms, A and B believe that they hold lock:order:1. Without the change, that rule first breaks at 452 ms: B and C", catalog.GoesWrong, true},
		{experiment("redis/02", "del", "work=420ms"), `"only the owner may release a lock" breaks at 423 ms instead of 403 ms.`, catalog.GoesWrong, true},
		{safeRelease("work=420ms"), "Only the timing changes. A's work ends at 422 ms instead of 402 ms.", catalog.StaysRight, true},
		{experiment("redis/05", "watchdog-crash", "pause A at 30s for 30s"), "B gets the lock at", catalog.StaysRight, true},
		{experiment("zookeeper/02", "herd", "drop request of H DELETE"), "before H is done", catalog.StaysRight, true},
		{experiment("fencing/01", "", "resource=fenced"), "still breaks", catalog.DataRight, true},
	} {
		if got := try(t, tt.x); !strings.Contains(got.Effect[i18n.English], tt.want) || got.Verdict != tt.verdict || got.Matters != tt.matters {
			t.Errorf("%v: %+v", tt.x.change, got)
		}
	}
}

func TestTry_dropsFalseNarration(t *testing.T) {
	for change, want := range map[string]string{
		"pause A at 200ms for 300ms":    "a-granted b-refused the-change",
		"delay reply of B SET by 50ms":  "a-granted the-change",
		"delay request of A SET by 5ms": "the-change",
		"work=200ms":                    "the-change",
	} {
		trial := try(t, safeRelease(change))
		if got := strings.Join(slices.Sorted(maps.Keys(trial.Recording.Texts[i18n.English].Narration)), " "); got != want {
			t.Errorf("%s: narration at %s, want %s", change, got, want)
		}
		if step, _, _ := moment.Find(trial.Recording.Trace, changeMark); step != trial.Step {
			t.Errorf("%s: the mark is at step %d, the change at %d", change, step, trial.Step)
		}
	}
}

func TestName_everyFault(t *testing.T) {
	for _, f := range script.Faults() {
		lesson, variant := "redis/02", "compare-and-delete"
		if strings.Contains(f.Example, "replica") {
			lesson, variant = "redis/09", "async"
		}
		checkWords(t, catalog.TranslationsOf(experiment(lesson, variant, f.Example).Name()))
		if x := experiment(lesson, variant); x.predicate(x.parse(f.Example)[0]).In(i18n.English) == "" {
			t.Errorf("%s has no words", f.Example)
		}
	}
	got := safeRelease("ttl=1s", "fault kill redis at 1s； restart redis at 2s from empty;").Name().In(i18n.English)
	if want := "the TTL is 1 s, redis crashes at 1 s and restarts empty at 2 s"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestNew_wrongChange(t *testing.T) {
	for _, c := range []catalog.Change{
		{If: []string{""}}, {If: []string{"crash Z at 1s"}}, {If: []string{"crash A at 1s\nuntil 1s"}},
		{Set: []string{"ttl"}}, {Set: []string{"ttl=soon"}}, {If: slices.Repeat([]string{"crash A at 1s"}, MaxFaults+1)},
	} {
		if _, err := New(safeRelease().settings.Scenario, "", c); err == nil {
			t.Errorf("%q is accepted", c)
		}
	}
}

func TestThreshold(t *testing.T) {
	for x, want := range map[*Experiment]string{
		safeRelease("pause A at 102ms for 50ms"):             "202 ms",
		safeRelease("pause A at 102ms for 1s"):               "202 ms",
		safeRelease("partition A redis from 102ms to 200ms"): "",
		experiment("fencing/01", "", "pause=750ms"):          "601 ms",
	} {
		got := must(x.Threshold(t.Context()))
		checkWords(t, got.Text)
		if got.Length != want || try(t, changed(x, got.Change)).Matters != (want != "") {
			t.Errorf("%v: %v, want %q", x.change, got, want)
		}
	}
	if got := must(safeRelease("crash A at 1s").Threshold(t.Context())); got != nil {
		t.Errorf("a crash has the threshold %v", got)
	}
}

func TestThreshold_namesRuleAndTiming(t *testing.T) {
	for x, want := range map[*Experiment]string{
		experiment("redis/02", "del", "ttl=600ms"):     `the rule "only the owner may release a lock" stops breaking when the TTL is`,
		experiment("fencing/01", "", "pause=750ms"):    `stops breaking when the pause is 601 ms.`,
		experiment("redis/05", "no-renewal", "ttl=1s"): "the same rules break even if the TTL is 125 ms.",
		experiment("redis/05", "watchdog", "ttl=1m"):   "no rule breaks even if the TTL is 240 s.",
		safeRelease("pause A at 102ms for 1s"):         "it takes a pause of 202 ms to break the rule",
	} {
		got := must(x.Threshold(t.Context())).Text
		checkWords(t, got)
		if en := got[i18n.English]; !strings.HasPrefix(en, "With this run's timing, ") || !strings.Contains(en, want) {
			t.Errorf("%v: got %q, want %q", x.change, en, want)
		}
	}
}

// The run stops before the lease ends, so it says nothing about a pause of 90 s.
func TestThreshold_pauseOutlastsTheRun(t *testing.T) {
	const file = "param ttl=30s renew=off\nuntil 16s\nclient A: acquire; work 10s; release\nclient B: at 1s acquire; release"
	x := must(New(must(script.Parse("mine.scn", []byte(file))), "", catalog.Change{If: []string{"pause A at 5s for 90s"}}))
	got := must(x.Threshold(t.Context())).Text
	checkWords(t, got)
	if en := got[i18n.English]; !strings.Contains(en, "by 16 s, when the run stops. A longer run may still break one.") {
		t.Errorf("got %q, want the end of the run in place of the pause's length", en)
	}
}

func TestTry_uncheckedOverlapGoesWrong(t *testing.T) {
	sc := must(script.Parse("mine.scn", []byte("param ttl=5s renew=off\nclient C[2]: acquire; work 3s; release")))
	got := try(t, must(New(sc, "", catalog.Change{Set: []string{"ttl=1s"}})))
	en, zh := got.Effect[i18n.English], got.Effect[i18n.Chinese]
	if got.Verdict != catalog.GoesWrong || !strings.Contains(en, "C1 and C2 work at once.") || strings.Contains(en, "No rule") ||
		!strings.Contains(zh, "C1 和 C2 同时进入临界区。") {
		t.Errorf("got verdict %d, %q and %q", got.Verdict, en, zh)
	}
}

func TestNew_releasedNameOfThePrice(t *testing.T) {
	x := experiment("fencing/01", "late-write", "remove lock:report from redis at 5ms")
	if got := x.change.If; len(got) != 1 || got[0] != "remove lock:price from redis at 5ms" {
		t.Errorf("the change is %q", got)
	}
	if _, err := x.Run(t.Context()); err != nil {
		t.Error(err)
	}
}

package whatif

import (
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/prose"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/script"
)

func TestOpen_choosesTheLock(t *testing.T) {
	for _, tc := range []struct {
		name, id, variant string
		change            catalog.Change
		kind, poll        string
	}{
		{"no change", "redis/05", "watchdog", catalog.Change{}, "redis/plain", "10s"},
		{"a request of both", "redis/05", "watchdog", catalog.Change{If: []string{"crash A after renew.lua"}}, "redis/plain", "10s"},
		{"a request of neither", "redis/05", "watchdog", catalog.Change{If: []string{"crash A after wait.lua"}}, "redis/plain", "10s"},
		{"a time after the end", "redis/01", "set-nx-px", catalog.Change{If: []string{"crash B at 1h"}}, "redis/plain", "10s"},
		{"a request of production", "redis/05", "watchdog", catalog.Change{If: []string{"crash B after wait.lua"}}, "redis", "15s"},
		{"beside a fault that misses", "redis/05", "watchdog", catalog.Change{If: []string{"crash A after GET; crash B after wait.lua"}}, "redis", "15s"},
		{"the user's poll", "redis/05", "watchdog", catalog.Change{If: []string{"crash B after wait.lua"}, Set: []string{"poll=7s"}}, "redis", "7s"},
		{"the user's kind", "redis/05", "watchdog", catalog.Change{If: []string{"crash B after wait.lua"}, Set: []string{"kind=redis/plain"}}, "redis/plain", "10s"},
		{"a wrong lock", "redis/02", "del", catalog.Change{If: []string{"drop request of A PUBLISH"}}, "redis/plain-delete", "15s"},
		{"a setting that another file runs", "redis/02", "compare-and-delete", catalog.Change{Set: []string{"renew=on"}}, "redis/plain", "100ms"},
		{"a setting that no file runs", "redis/02", "del", catalog.Change{Set: []string{"renew=on"}}, "redis/plain-delete", "15s"},
		{"the setting that it has", "redis/02", "del", catalog.Change{Set: []string{"renew=off"}}, "redis/plain/del", "100ms"},
		{"a setting of neither", "redis/02", "del", catalog.Change{Set: []string{"lock-delay=1s"}}, "redis/plain/del", "100ms"},
		{"a lock-delay", "consul/01", "session-each", catalog.Change{Set: []string{"lock-delay=1s"}}, "consul", "15s"},
	} {
		x := must(Open(t.Context(), must(scenarios.Load(tc.id)), tc.variant, tc.change))
		if got := x.params(); got["kind"] != tc.kind || got["poll"] != tc.poll || x.Notice().IsZero() != strings.Contains(tc.kind+"/", "/plain/") {
			t.Errorf("%s: kind=%s poll=%s, notice %q; want kind=%s poll=%s", tc.name, got["kind"], got["poll"], x.Notice().En, tc.kind, tc.poll)
		}
	}
}

// The effect compares two runs of the production lock, and a saved file keeps that lock.
func TestTry_onProduction(t *testing.T) {
	change := catalog.Change{If: []string{"delay request of A PUBLISH by 1ms"}}
	x := must(Open(t.Context(), must(scenarios.Load("redis/02")), "del", change))
	trial := try(t, x)
	if at := trial.Recording.Trace.Event(trial.Step).At; at != 406e6 || trial.Breaks || trial.Recording.Mistake != nil {
		t.Errorf("the runs part at %d ns, want 406 ms; trial %+v", at, trial)
	}
	notice := x.Notice().In(i18n.English)
	if !strings.Contains(notice, "PUBLISH") || !strings.HasPrefix(trial.Effect[i18n.English], notice) ||
		!strings.Contains(trial.Recording.Texts[i18n.English].Narration[changeMark].Body, prose.Escape(notice)) {
		t.Errorf("notice %q, effect %q", notice, trial.Effect[i18n.English])
	}
	if first := trial.Recording.Trace.Marks()[0]; first.At != 0 || trial.Recording.Texts[i18n.English].Narration[first.Name].Body != prose.Escape(notice) {
		t.Errorf("the run does not begin with the notice, but with %+v", first)
	}
	checkWords(t, trial.Effect)
	if _, file, err := x.File(t.Context(), ""); err != nil || !strings.Contains(string(file), "kind=redis/plain-delete") {
		t.Errorf("error %v, file:\n%s", err, file)
	}
}

func TestOpen_textbookKind(t *testing.T) {
	sc := must(script.Parse("old.scn", []byte("param kind=redis/textbook\nclient A: acquire; work 1s; release\nclient B: acquire; release")))
	x := must(Open(t.Context(), sc, "", catalog.Change{If: []string{"crash B after wait.lua"}}))
	if kind := x.params()["kind"]; kind != "redis" || x.Notice().IsZero() {
		t.Errorf("kind=%s with the notice %q, want redis and a notice", kind, x.Notice().En)
	}
}

// A saved variant in a progress file can set a kind that has been removed.
func TestOpen_changeSetsRemovedKind(t *testing.T) {
	sc := must(script.Parse("s.scn", []byte("store etcd\nclient A: acquire; work 1s; release")))
	change := catalog.Change{Set: []string{"kind=etcd/textbook"}, If: []string{"crash A after GET"}}
	x := must(Open(t.Context(), sc, "", change))
	if r := must(x.Run(t.Context())); x.params()["kind"] != "etcd/plain" || len(r.Missed) > 0 {
		t.Errorf("ran kind=%s and missed %v, want etcd/plain with its fault", x.params()["kind"], r.Missed)
	}
}

package transcript_test

import (
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/cli/transcript"
	"github.com/lockstep-sim/lockstep/internal/extras"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/library"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/runner"
)

// plain returns a lesson as text, with the given variants or all of them.
func plain(t *testing.T, id string, lang i18n.Lang, faults []string, variants ...string) string {
	t.Helper()
	sc, err := scenarios.Load(id)
	if err != nil {
		t.Fatal(err)
	}
	l, err := syllabus.Load(sc.ID, lang)
	if err != nil {
		t.Fatal(err)
	}
	if variants == nil {
		for _, v := range sc.Variants {
			variants = append(variants, v.Name.Text)
		}
	}
	var results []*runner.Result
	for _, name := range variants {
		r, err := runner.Settings{Scenario: sc, Variant: name, Faults: faults, NoSource: true}.Run(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		results = append(results, r)
	}
	var out strings.Builder
	opts := transcript.Options{Lang: lang, Lesson: l, Content: extras.Content(nil)}
	if err := transcript.WriteLesson(t.Context(), &out, results, opts); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func wantInOrder(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		_, rest, found := strings.Cut(text, part)
		if !found {
			t.Fatalf("no %q in\n%s", part, text)
		}
		text = rest
	}
}

func TestWriteLesson_routeAndEnding(t *testing.T) {
	text := plain(t, "redis/10", i18n.English, nil)
	wantInOrder(t, text, "Variant both-grant,", "Variant min-replicas-late,", "Variant min-replicas-early,",
		"\n## In the end\n", "\n- min-replicas-early (wrong): ", "--variant NAME: dead-replica\n")
	if strings.Contains(text, "Variant dead-replica") {
		t.Error("a variant beside the route is written")
	}
}

func TestWriteLesson_chartAsLines(t *testing.T) {
	wantInOrder(t, plain(t, "choose/01", i18n.Chinese, nil), "\n- 行锁：2 ms", "\n- Redis：13 s", "\n- etcd：13.5 s",
		"\n- ZooKeeper：15 s", "\n- Consul：43 s")
}

func TestWriteLesson_duel(t *testing.T) {
	m, err := library.New(nil).Activities(t.Context(), "zookeeper/09-minority")
	if err != nil {
		t.Fatal(err)
	}
	d := m
	for _, lang := range []i18n.Lang{i18n.English, i18n.Chinese} {
		text := plain(t, "zookeeper/09", lang, nil)
		code := m.Sheets[m.Phases[1].Name].Blocks[0].Lines[0].Text
		want := []string{code, d.Attack().Goal.In(lang), d.InWords(d.Attack()).In(lang)}
		for _, p := range d.Patches {
			want = append(want, p.Label.In(lang))
		}
		for _, p := range d.Patches {
			if len(p.Lines) > 0 {
				want = append(want, p.Lines[0].Text)
			}
			want = append(want, p.Verdict.In(lang), d.InWords(d.Rounds[p.LastRound()]).In(lang))
		}
		wantInOrder(t, text, append(want, catalog.NoProof.In(lang), "--variant", "still-believes")...)
		for _, r := range d.Rounds {
			for _, n := range catalog.TextIn(r.Positions[r.Shown].Recording, lang).Narration {
				wantInOrder(t, text, n.Body)
			}
		}
	}
}

func TestWriteLesson_oneVariantHasNoEnding(t *testing.T) {
	text := plain(t, "redis/10", i18n.English, nil, "dead-replica")
	if !strings.Contains(text, "Variant dead-replica") || strings.Contains(text, "## In the end") {
		t.Errorf("%s", text)
	}
}

func TestWriteLesson_changedRunGetsSentences(t *testing.T) {
	text := plain(t, "redis/02", i18n.English, []string{"pause A at 102ms for 300ms"}, "compare-and-delete")
	wantInOrder(t, text, "This text describes the run without your change.", "[102ms]\nA is paused for 300 ms.", "A and B believe they hold lock:order:1 at the same time.")
}

func TestWriteLesson_endsWithJava(t *testing.T) {
	wantInOrder(t, plain(t, "redis/05", i18n.Chinese, nil), "work(); // 耗时 75 秒")
	wantInOrder(t, plain(t, "redis/05", i18n.English, nil), "\n## Remember\n", "\n## In Java\n\nRedisson ",
		"\n### The mistake\n", "`leaseTime`", "\n```java\n", "tryLock(3, 30, SECONDS)", "\n### The cure\n", "tryLock(3, SECONDS)", "}\n```\n")
}

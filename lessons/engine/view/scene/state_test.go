package scene_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/dev/truth"
	"github.com/lockstep-sim/lockstep/internal/extras"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/manifest"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/scene"
)

// rowTexts lists the first values of each row, but not the rows that stand in for other signs.
func rowTexts(r *scene.Run) string {
	const shown = 4
	var rows []string
	for _, row := range r.Rows {
		if row.Kind.Essential() {
			continue
		}
		var values []string
		for _, c := range row.Value[:min(len(row.Value), shown)] {
			values = append(values, c.Value.Text.En+c.Value.End.En)
		}
		rows = append(rows, row.Name.En+" = "+strings.Join(values, "|"))
	}
	return strings.Join(rows, "; ")
}

func withRows(t *testing.T, lesson, variant string, kinds []string) *scene.Run {
	t.Helper()
	run := truth.Open(t, lesson, variant)
	rec := &catalog.Recording{Trace: run.Recording.Trace, Focus: catalog.Focus{Rows: kinds}}
	r, err := scene.OfRecording(rec, run.Timeline)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// The runs have no focus here, as a user's own scenario has none.
func TestRows_byNeed(t *testing.T) {
	for _, c := range []struct{ lesson, variant, want string }{
		{"redis/02", "del", ""},
		{"redis/13", "jump", ""},
		{"zookeeper/12", "node-deleted", ""},
		{"etcd/03", "queue", ""},
		{"database/06", "sorted", ""},
		{"database/11", "version-on-the-row", "balance = 100|120|130; version = v1|v2|v2 ≠ v1|v3"},
		{"database/09", "nowait", "mug = 2|1|0"},
		{"why/05", "clock-differs-more", "ledger = 1 row|2 rows; A's clock = 10 s ahead"},
		{"why/08", "late-but-free", "seat = free|held for A|sold to A"},
		{"fencing/03", "counter-lost", "counter = 1|2|down|1"},
		{"fencing/04", "plain-write", "log/2 = B: 20|A: 11"},
		{"redis/18", "counter", "counter = 1 taken|2 taken|3 taken|4 taken"},
		{"redis/18", "permits-that-end", "expired = A's lease"},
		{"redis/16", "queue", ""},
		{"redis/16", "queue-dead-waiter", "queue = B|B, C|B, C, A|A"},
		{"redis/10", "min-replicas-early", "replicas = were silent 9.9 s ≤ 10 s"},
		{"redis/10", "min-replicas-late", "replicas = were silent 10.1 s > 10 s"},
		{"redis/11", "snapshot", "on disk = no lock (as of 1 s)|"},
		{"redis/11", "log-power-cut", "on disk = no lock (as of 1 s)|"},
		{"redis/11", "log-always", "on disk = has the lock|"},
		{"zookeeper/10", "numeric-signed", "made 1st = A: 2147483647|deleted; made 2nd = B: -2147483648|deleted"},
		{"etcd/04", "unseen", "key 2 = A|deleted; key 3 = B|revoked; key 4 = C|deleted"},
		{"zookeeper/12", "node-stays", "node 0 = A|deleted; node 1 = B; node 2 = C"},
		{"zookeeper/08", "raw", "node 0 = A|deleted; node 1 = B|deleted; node 2 = A|deleted"},
		{"zookeeper/08", "one-node", "A's holds = 1|2|1|"},
		{"redis/08", "hash-of-counts", "owner = A|A ×2|A|"},
		{"redis/27", "other-thread", "owner = A#1"},
		{"consul/01", "shared-session", "owner = A1's session||B's session|"},
		{"database/13", "shared-owner", "owner = instance A|instance A ×2|instance A|"},
		{"database/14", "wrong-session", "owner = session 1"},
		{"consul/03", "reset", "index = 2|3|4|5"},
		{"database/05", "work-inside", "pool used = 1/5|2/5|5/5|5/5, 1 blocked"},
		{"redis/13", "drift-too-fast", "n3's clock = 5% fast"},
		{"etcd/10", "timestamp", "expiry = at 15 s|at 31 s|; B's clock = 12 s ahead|says 16 s"},
		{"etcd/10", "stopwatch", "version = v2|v3|v4|v5; B's timer = 0|3 s|0|3 s; B's clock = 12 s ahead"},
	} {
		if got := rowTexts(withRows(t, c.lesson, c.variant, nil)); got != c.want {
			t.Errorf("%s %s:\n got %s\nwant %s", c.lesson, c.variant, got, c.want)
		}
	}
}

func TestRows_chosenKinds(t *testing.T) {
	for want, kinds := range map[string][]string{
		"": {},
		"node 0 = A|deleted; node 1 = B|deleted; A's holds = 1|2|1|": {"entry", "pool", "holds"},
	} {
		if got := rowTexts(withRows(t, "zookeeper/08", "one-node", kinds)); got != want {
			t.Errorf("%q: got %q, want %q", kinds, got, want)
		}
	}
}

func TestRows_lessonsChooseExistingKinds(t *testing.T) {
	for _, chapter := range extras.Content(nil).Chapters(i18n.English) {
		for _, lesson := range chapter.Lessons {
			for _, kind := range manifest.Of(lesson.ID).Rows {
				shown := false
				for _, v := range lesson.Variants {
					shown = shown || rowTexts(withRows(t, lesson.ID, v.Name, []string{kind})) != ""
				}
				if !shown {
					t.Error(manifest.Of(lesson.ID).Source().Errorf("rows", "no variant has a row of the kind %q", kind))
				}
			}
		}
	}
}

func TestHeadline_logComparesNoTokens(t *testing.T) {
	r := truth.Open(t, "fencing/04", "check-token")
	const want = "A's late write is rejected (B's result is safe)"
	if got := headline(r.Scene, r.Scene.StepOf(r.Recording.Trace.StepBefore(8e9))); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestOccurrences_eviction(t *testing.T) {
	evicted := func(in scene.Occurrence) bool { return in.Label.Text().En == "evicted" }
	if !slices.ContainsFunc(truth.Open(t, "redis/21", "evicted").Scene.Occurrences, evicted) {
		t.Error("no occurrence is labelled as an eviction")
	}
}

package cli

import (
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/script"
)

func TestNew_suggestedEditsRun(t *testing.T) {
	t.Chdir(t.TempDir())
	lockstep("new")
	for _, edit := range [][]string{
		{"# fault pause", "fault pause"}, {"# fault crash", "fault crash"}, {"# fault drop", "fault drop"}, {"# fault part", "fault part"},
		{"# mark", "mark", "# ask", "ask"},
		{"store redis", "store sqlite"}, {"store redis", "store postgres"}, {"store redis", "store etcd", " renew=off", ""},
		{"store redis", "store zookeeper", " renew=off", ""}, {"store redis", "store consul", " renew=off", ""},
	} {
		write(t, "edited.scn", strings.NewReplacer(edit...).Replace(read(t, "mine.scn")))
		if got := lockstep("run", "edited.scn"); !strings.Contains(got.stdout, "B believes it holds") || !strings.Contains(got.stdout, "Whose report") {
			t.Errorf("%q: %+v", edit, got)
		}
	}
}

func TestShow_canBeEdited(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, id := range scenarios.List() {
		sc, err := script.Parse(id, []byte(lockstep("show", id).stdout))
		if err != nil || len(sc.Marks)+len(sc.Goldens) > 0 || sc.CheckExpectations() != nil {
			t.Errorf("%s: %v", id, err)
		}
	}
	write(t, "short.scn", lockstep("show", "redis/02").stdout)
	write(t, "full.scn", lockstep("show", "redis/02", "--full").stdout)
	if got := lockstep("verify", "."); got.status != statusOK || !strings.Contains(read(t, "full.scn"), "\ntrace del") {
		t.Errorf("%+v", got)
	}
}

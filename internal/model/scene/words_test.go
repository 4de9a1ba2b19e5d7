package scene_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/model/scene"
)

func TestNew_words(t *testing.T) {
	for _, c := range []struct {
		id, variant string
		ms          float64
		want        string
	}{
		{"redis/01-setnx-expire-crash", "setnx-expire", 5000, "crashed, still owns it | waits | lock:order:1 = A#1 · no expiry"},
		{"redis/02-del-mis-delete", "del", 452, "had lost the lock | thinks it has the lock · 4.8 s left | has the lock · 5 s left | lock:order:1 = C#1 · 5 s left"},
		{"redis/25-store-down", "data-defends", 102, "got an error, not the lock"},
		{"redis/27-other-thread", "never-locked", 1004, "has the lock · 29 s left | never had the lock"},
		{"database/06-deadlock-order", "call-order-postgres", 5, "has mug, waits for cup | has cup, waits for mug"},
		{"redis/17-read-write", "downgrade", 5, "has the write lock · 30 s left"},
	} {
		r, step := at(t, c.id, c.variant, c.ms)
		var got []string
		for _, lane := range r.Lanes {
			if forms := lane.Words.At(step).At(r.Steps[step].At); len(forms) > 0 {
				got = append(got, forms[0].En)
			}
		}
		if all := strings.Join(got, " | "); !strings.HasPrefix(all, c.want) {
			t.Errorf("%s: got %q, want %q", c.id, all, c.want)
		}
	}
}

func TestNew_requestToSeveralServers(t *testing.T) {
	r, step := at(t, "redis/13-redlock-clock-jump", "jump", 3001)
	got := r.Steps[step].Request
	if s := fmt.Sprintf("%s > %s: %s", got.From.En, got.To.En, got.Reply.En); s != "B > n1–n5: (nil) (nil) OK OK OK" || got.OnItsWay {
		t.Errorf("got %s, on its way: %t", s, got.OnItsWay)
	}
}

func TestNew_rejectedWriteIsGood(t *testing.T) {
	for variant, want := range map[string]string{"plain-resource": scene.ToneWrong, "fenced-resource": scene.ToneGood} {
		r, _ := at(t, "fencing/01-stale-write", variant, 0)
		i := slices.IndexFunc(r.Incidents, func(in scene.Incident) bool { return in.Kind == scene.IncidentDecisive })
		if in := r.Incidents[i]; in.Tone != want || r.Steps[in.Step].Request.Tone != want {
			t.Errorf("%s: %+v, want the tone %s", variant, in, want)
		}
	}
}

// The store marks what only serves the waiters, and the figure leaves it out.
func TestNew_leavesOutWaking(t *testing.T) {
	r, _ := at(t, "redis/04-ttl-dilemma", "", 0)
	var releases, asides int
	for _, s := range r.Steps {
		switch name, _, _ := strings.Cut(s.Text.En, " "); {
		case name == "release.lua" && strings.Contains(s.Text.En, ":released"):
			t.Errorf("a %s names the channel: %s", s.Kind, s.Text.En)
		case name == "release.lua":
			releases++
		case name == "SUBSCRIBE" || name == "wait.lua":
			if asides++; !s.Short.IsZero() {
				t.Errorf("%s has the label %q", s.Text.En, s.Short.En)
			}
		}
	}
	if releases == 0 || asides == 0 {
		t.Errorf("the run has %d releases and %d steps that listen", releases, asides)
	}
}

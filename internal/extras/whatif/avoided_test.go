package whatif

import (
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
)

func TestSearch_saysWhenTheOwnFaultIsPutOff(t *testing.T) {
	sweep.Wide(t)
	s := experiment("database/01", "take-over").Search()
	r := must(s.Next(t.Context(), nil))
	checkWords(t, r.Text)
	if want := "puts off the scenario's own fault (“A crashes”) from 1.002 s to 9.005 s"; !strings.Contains(r.Text[i18n.English], want) {
		t.Errorf("%v: %q lacks %q", r.Change, r.Text[i18n.English], want)
	}
	r = must(s.Next(t.Context(), nil))
	if !r.Found || strings.Contains(r.Text[i18n.English], "own fault") {
		t.Errorf("%v leaves the crash alone, but gives %q", r.Change, r.Text[i18n.English])
	}
}

func TestTry_saysWhenTheOwnFaultIsAvoided(t *testing.T) {
	const avoids = "This run avoids the scenario's own fault at 1.802 s (“A is paused for 400 ms”)."
	for fault, want := range map[string]bool{"crash A at 1s": true, "crash C at 1s": false} {
		effect := try(t, experiment("redis/03", "script", fault)).Effect
		checkWords(t, effect)
		if strings.Contains(effect[i18n.English], avoids) != want {
			t.Errorf("%s: %q", fault, effect[i18n.English])
		}
	}
}

package breaktest

import (
	"flag"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/homegrown"
	"github.com/lockstep-sim/lockstep/sim/ownlock"
)

var runs = flag.Int("runs", 200, "stories for each home-grown lock")

func TestRun_homegrownMistakes(t *testing.T) {
	t.Parallel()
	found, all := 0, 0
	for _, store := range ownlock.Stores() {
		for _, m := range homegrown.Mistakes[store] {
			s := try(t, homegrown.Lock(store, m), Options{Runs: *runs})
			sentence, _, _ := strings.Cut(strings.TrimPrefix(s.text, t.Name()+": "), "\n")
			t.Logf("%s/%s: %s", store, m, sentence)
			// The random ids decide whether a story of SortsWholeNames repeats.
			if all++; s.failed && strings.Contains(s.text, "lockstep play") && m != homegrown.SortsWholeNames {
				found++
			}
		}
	}
	if t.Logf("found %d of %d", found, all); found < 9 {
		t.Error("want at least 9")
	}
}

// A correct lock also has two believers after the store's clock has jumped, but only briefly.
func TestRun_renewalOfALostLock(t *testing.T) {
	t.Parallel()
	try(t, homegrown.Lock("sqlite", homegrown.RenewalUnchecked), Options{Runs: 500}).want(true, "no-false-renewal", "A keeps extending its lease")
}

func TestRun_renewalWithoutTimeLimit(t *testing.T) {
	t.Parallel()
	try(t, homegrown.Lock("redis", homegrown.EndlessRenewal), Options{Runs: 500}).
		want(true, "never arrives, and A loses its lease", `add "lost-lease" to Lock.Limits`)
}

func TestRun_homegrownCorrect(t *testing.T) {
	for _, store := range ownlock.Stores() {
		t.Run(store, func(t *testing.T) {
			t.Parallel()
			s := try(t, homegrown.Lock(store, ""), Options{Runs: *runs})
			s.want(false, "Tried")
			t.Log(s.text)
		})
	}
}

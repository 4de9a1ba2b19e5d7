package duel

import (
	"slices"
	"strings"
	"testing"

	"github.com/rivo/uniseg"

	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/scenarios"
)

// choices returns the patches of a dial or a puzzle in one form.
func choices(f *file) (all []board) {
	if f.hasPuzzle() {
		return f.Puzzle.Boards[1:]
	}
	for _, p := range f.Patches {
		all = append(all, board{Variant: p.Rounds[0], Change: p.Label, Right: p.Rounds[0] == catalog.FixPhase})
	}
	return all
}

func TestPatches_lengthGivesNothingAway(t *testing.T) {
	for name, ids := range map[string][]string{"the course": syllabus.Path(), "all lessons": scenarios.List()} {
		for _, lang := range syllabus.Langs {
			duels, longest, shortest := 0, 0, 0
			for _, id := range ids {
				f := fileOf(id)
				if f == nil || !slices.Contains(f.Route, string(catalog.PhasePatches)) {
					continue
				}
				var widths []int
				for _, p := range choices(f) {
					widths = append(widths, uniseg.StringWidth(p.Change.In(lang)))
				}
				most, least := slices.Max(widths), slices.Min(widths)
				right := slices.IndexFunc(choices(f), func(p board) bool { return p.Right })
				duels++
				if widths[right] == most { // a tie counts as a win
					longest++
				}
				if widths[right] == least {
					shortest++
				}
			}
			if 2*longest >= duels || 3*shortest > 2*duels {
				t.Errorf("%s in %s: of %d duels, the longest label wins %d and the shortest %d", name, lang, duels, longest, shortest)
			}
		}
	}
}

// Training plans attach notes to patches by letter.
func TestPatches_keepTheirReleasedLetters(t *testing.T) {
	for id, released := range map[string]string{
		"consul/02-session-invalidated": "checks-ctx longer",
		"consul/04-lock-delay":          "delay rematch",
		"database/03-clock":             "rematch mixed",
		"database/04-for-update":        "timeout in-lock",
		"database/06-deadlock-order":    "postgres rematch",
		"etcd/02-keepalive-lost":        "told rematch",
		"etcd/05-revision-as-token":     "token txn",
		"fencing/01-stale-write":        "check-lock check-token fenced",
		"redis/01-setnx-expire-crash":   "set defer",
		"redis/02-del-mis-delete":       "get script",
		"redis/05-watchdog":             "timer",                     // the same lock; b and c belonged to a dial without renewals
		"redis/09-failover":             "wait version min-replicas", // a was a faster link, which no move can show
		"redis/13-redlock-clock-jump":   "rematch seven fsync",
		"why/03-lock-and-transaction":   "helper outside read-committed",
		"zookeeper/02-herd":             "one-node rematch",
		"zookeeper/05-session-expiry":   "rematch check-lock",
	} {
		var got []string
		for _, p := range choices(fileOf(id)) {
			got = append(got, p.Variant)
		}
		if !strings.HasPrefix(strings.Join(got, " "), released) {
			t.Errorf("%s has the patches %q, but was released with %q", id, got, released)
		}
	}
}

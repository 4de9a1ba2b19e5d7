package player

import (
	"slices"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/match"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func TestSearch_keys(t *testing.T) {
	a := start(t, 80, 24, options{Lesson: tracetest.MisDeleteID})
	screentest.Press(a, "5", "l", "/", "D", "e", "l", "space", "r", "e", "d", "i", "s")
	wantStep(t, a, 21) // the first hit after the cursor, in any case
	screentest.WantSeen(t, a, "/Del redis", "1/9")
	screentest.Press(a, "enter", "n")
	wantStep(t, a, 22)
	screentest.Press(a, "N", "N")
	wantStep(t, a, 40-1) // wraps around
	screentest.Press(a, "3", "n")
	wantStep(t, a, 23)
}

func TestSearch_visibleText(t *testing.T) {
	for _, c := range []struct {
		lang  i18n.Lang
		query string
		step  int // the first hit
	}{
		{i18n.English, "broken", 22}, {i18n.English, "deleted", 22}, {i18n.English, "has the lock", 5}, {i18n.English, "owner releases", 22},
		{i18n.English, "still believes", 22}, {i18n.English, "DEL", 21}, // not the expiry, whose row does not say "deleted"
		{i18n.Chinese, "互斥", 29}, {i18n.Chinese, "违反", 22}, {i18n.Chinese, "已删除", 22}, {i18n.Chinese, "以为", 22},
	} {
		a := start(t, 80, 24, options{Lesson: tracetest.MisDeleteID, Lang: c.lang})
		screentest.Press(a, "/", c.query)
		if playerOf(a).cursor.Step() != c.step {
			t.Errorf("%q is found first in step %d, want %d", c.query, playerOf(a).cursor.Step(), c.step)
		}
	}
}

func TestSearch_phraseBeforeWords(t *testing.T) {
	r := &tracetest.Tape{}
	for _, text := range []string{"the lease of a lock ends", "lock: a lease", "A lock is free", "nothing"} {
		r.Add(0, trace.Event{Actor: "A", Kind: trace.KindNote, Text: text})
	}
	a := openTrace(t, i18n.English, r.Trace(trace.Header{Actors: []trace.Actor{{Name: "A", Role: trace.RoleClient}}}))
	for query, want := range map[string]match.Hits{
		"a  Lock": {1, 3}, "lease lock": {1, 2}, "ends lock": {1}, "ends nothing": nil, "note": nil, " ": nil,
	} {
		screentest.Press(a, "/", query)
		got := playerOf(a).display.Hits()
		screentest.Press(a, "esc")
		if !slices.Equal(got, want) {
			t.Errorf("%q is found in %v, want %v", query, got, want)
		}
	}
}

func TestSearch_escape(t *testing.T) {
	a := start(t, 80, 24, options{Lesson: tracetest.MisDeleteID})
	screentest.Press(a, "5", "l", "/", "D", "E", "L", "enter", "/", "x", "esc")
	wantStep(t, a, 21)
	screentest.Press(a, "n")
	wantStep(t, a, 22) // the previous query is restored
}

func TestSearch_otherVariant(t *testing.T) {
	a := start(t, 80, 24, options{Lesson: tracetest.MisDeleteID})
	screentest.Press(a, "/", "l", "u", "a", "enter")
	wantStep(t, a, 0)
	screentest.Press(a, "v", "n")
	wantStep(t, a, 21)
}

func TestSearch_noHits(t *testing.T) {
	a := start(t, 80, 24, options{Lesson: tracetest.MisDeleteID})
	screentest.Press(a, "/", "x", "y", "enter")
	screentest.WantSeen(t, a, `nothing found for "xy"`)
}

func TestSearch_onlyStepsShown(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("i 5 l / DEL enter", "f shows later steps")
		s.wantAt(wrong, 5)
		s.press("2 2 G n")
		s.wantAt(wrong, 21)
		s.press("n")
		s.wantAt(wrong, 22)
	})
}

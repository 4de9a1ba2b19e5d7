package duel

import (
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

// checkGuesses compares the outcome of every possible guess with the runs.
func checkGuesses(t *testing.T, d *catalog.Activities) {
	for name, r := range d.Rounds {
		if !r.HasGoal() {
			continue
		}
		for i := 1; i < len(r.Guess.Values); i++ {
			value, o := r.Guess.Values[i], r.Guess.Outcomes[i]
			run := r.Positions[o.Position]
			right := run.Breaks
			switch {
			case run.Count != "":
				right = value.En == run.Count
			case r.Values[o.Position] != value:
				t.Errorf("%s: the guess %s shows the run at %s", name, value.En, r.Values[o.Position].En)
			case r.Edge > 0:
				right = run.Breaks && !r.Positions[i-1].Breaks
			}
			if o.Right != right || !strings.Contains(o.Detail.En, value.En) || !strings.Contains(o.Detail.Zh, value.Zh) {
				t.Errorf("%s: the guess %s is right: %t, but its outcome is %+v", name, value.En, right, o)
			}
		}
	}
}

func TestGuess_howClose(t *testing.T) {
	for id, want := range map[string]map[string]string{
		"database/03-clock": {
			"7.5 s": "Exactly right! The attack fails at 5 s, and succeeds at 7.5 s.",
			"5 s":   "Close: 2.5 s too low. You said 5 s; on this dial, the answer is 7.5 s.",
			"15 s":  "7.5 s too high. You said 15 s; on this dial, the answer is 7.5 s.",
		},
		"database/06-deadlock-order": {
			"3 ms": "Close: 1 ms too high. You said 3 ms; on this dial, the answer is 2 ms.",
			"0 ms": "2 ms too low. You said 0 ms; on this dial, the answer is 2 ms.",
		},
		"redis/15-long-pause": {
			"8.1 s":  "Right! You said 8.1 s; it breaks at 7.1 s–9.1 s and 17.1 s–19.1 s.",
			"10.1 s": "Close: 1 s off. You said 10.1 s; it breaks at 7.1 s–9.1 s and 17.1 s–19.1 s.",
			"14.1 s": "3 s off. You said 14.1 s; it breaks at 7.1 s–9.1 s and 17.1 s–19.1 s.",
		},
		"choose/01-holder-crash": {
			"crashes":     "Not quite. You said “crashes”; the attack succeeds with “loses power”.",
			"loses power": "Right! The attack succeeds with “loses power”.",
		},
		"zookeeper/02-herd": {
			"36": "Exactly right! You said 36; the run has 36 wake-ups.",
			"64": "28 too high. You said 64; the run has 36 wake-ups.",
		},
	} {
		m, err := Build(t.Context(), id, nil)
		if err != nil {
			t.Fatal(err)
		}
		checkGuesses(t, m)
		got, guess := map[string]string{}, m.Attack().Guess
		for i, o := range guess.Outcomes {
			got[guess.Values[i].En] = o.Verdict.En + " " + o.Detail.En
		}
		for value, text := range want {
			if got[value] != text {
				t.Errorf("%s at %s: got %q, want %q", id, value, got[value], text)
			}
		}
	}
}

func TestGuess_refusesWhatItCannotJudge(t *testing.T) {
	for want, c := range map[string]struct {
		file  file
		strip string
	}{
		"harmless value":       {file{}, "xxx"},
		"every later value":    {file{}, ".x."},
		"lack the run's count": {file{Count: "wakeups", Guesses: []int{1, 2}}, ".xx"},
	} {
		round := &catalog.Round{Shown: 1, Edge: 1}
		for _, cell := range c.strip {
			round.Positions = append(round.Positions, catalog.Position{Breaks: cell == 'x', Count: "3"})
			round.Values = append(round.Values, i18n.Same("1 s"))
		}
		b := &builder{file: &c.file}
		if _, err := b.guess(round); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want an error with %q", c.strip, err, want)
		}
	}
}

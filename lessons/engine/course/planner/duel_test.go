package planner

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
)

func TestBuild_everyOptionPlaysItsOwnRun(t *testing.T) {
	for _, id := range []string{"redis/01", "redis/02", "redis/13", "redis/15", "zookeeper/02", "choose/01"} {
		p := mustBuild(t, "3 "+id+" Move").Parts[0]
		d, duel := p.Duel, p.Duel.Activities
		if p.Needs > p.Minutes || len(d.Options) < 2 || !d.Options[d.Answer].Right {
			t.Fatalf("%s needs %d minutes, and has the options %v", id, p.Needs, d.Options)
		}
		for i, o := range d.Options {
			first, last := d.Slides[o.First], d.Slides[o.Last]
			var plays bool
			if duel.Patches == nil {
				plays = duel.Attack().Values[last.Position] == o.Label && duel.Attack().Positions[last.Position].Breaks == o.Right
			} else {
				plays = first.Patch == i && (o.First == o.Last ||
					slices.Contains(duel.Patches[i].Rounds, last.Round) &&
						duel.Rounds[last.Round].Positions[last.Position].Breaks)
			}
			if next, _ := d.AfterChoice(o.Last); !plays || (next == d.Vote) == o.Right {
				t.Errorf("%s: %q plays %+v, and leads to slide %d", id, o.Label.En, last, next)
			}
		}
	}
}

func TestBuild_duelFollowsTheMinutes(t *testing.T) {
	for plan, want := range map[string]bool{"3 redis/02 move": false, "20 redis/02 move": true, "3 redis/02 move\n>> [code] a": true} {
		slides := mustBuild(t, plan).Parts[0].Duel.Slides
		if got := slices.ContainsFunc(slides, func(b agenda.Slide) bool { return b.Kind == route.KindCode }); got != want {
			t.Errorf("%q has code: %v", plan, got)
		}
	}
}

// However short the part is, the stops of the failure follow the guess, and precede any picture of the whole failure.
func TestBuild_failureBuildsUp(t *testing.T) {
	for _, id := range []string{"redis/01", "redis/02", "consul/04", "fencing/01", "redis/09", "zookeeper/02"} {
		d := mustBuild(t, "3 "+id+" move").Parts[0].Duel
		attack := d.Activities.Rounds[d.Activities.BreakingRound()]
		want := attack.Positions[attack.Answer()].Stops
		guess := slices.IndexFunc(d.Slides, func(b agenda.Slide) bool { return b.Kind == route.KindDial || b.Kind == route.KindPuzzle })
		got := slicex.Map(d.Slides[guess+1:][:len(want)], func(b agenda.Slide) int { return b.Step })
		if len(want) == 0 || !slices.Equal(got, want) {
			t.Errorf("%s shows the steps %v after the guess, want %v", id, got, want)
		}
	}
}

func TestBuild_movePlaysThePuzzle(t *testing.T) {
	p := mustBuild(t, "7 redis/02 move").Parts[0]
	var got []string
	for _, s := range p.Duel.Slides {
		got = append(got, strings.TrimSpace(string(s.Kind)+" "+s.Round))
	}
	const want = "why turns, why turns, puzzle, why win, why win, mend win, verdict, why patch-get, verdict, verdict, why patch-holds"
	if strings.Join(got, ", ") != want {
		t.Errorf("the slides are %q", got)
	}
	if notes := p.NotesAt(2, false); p.Puzzle == nil || !strings.Contains(notes, "**The shortest win,**") {
		t.Errorf("the board has the notes %q", notes)
	}
}

// Releases had these dials on their course. Their plans can name them, and the slides of a dial in their notes.
func TestBuild_releasedDials(t *testing.T) {
	names := []string{"attack", "result", "vote", "a", "b", "c", "code", "cure"}
	for _, id := range []string{"redis/09", "database/04", "zookeeper/09", "redis/05", "consul/02"} {
		mustBuild(t, "5 "+id)
		plan := "8 " + id + " move"
		for _, name := range names {
			plan += "\n>> [" + name + "] note on " + name + "."
		}
		p := mustBuild(t, plan).Parts[0]
		var notes string
		for i := range p.Duel.Slides {
			notes += p.NotesAt(i, i == len(p.Duel.Slides)-1)
		}
		for _, name := range names {
			if !strings.Contains(notes, "note on "+name+".") {
				t.Errorf("%s drops the note on %q", id, name)
			}
		}
	}
}

func TestBuild_attackArrivesUnsolved(t *testing.T) {
	d := mustBuild(t, "3 database/03 move").Parts[0].Duel
	first := slices.IndexFunc(d.Slides, func(b agenda.Slide) bool { return b.Round == catalog.AttackPhase })
	if d.Activities.Attack().Positions[d.Slides[first].Position].Breaks {
		t.Error("the attack's first slide gives it away")
	}
}

func TestBuild_notesOfADuel(t *testing.T) {
	planNote := regexp.MustCompile(`(?m)^[a-e]$`) // the others are the lesson's
	const unnamed = " move java\n> a\n>> b\n>> c\n>> d"
	for plan, want := range map[string]string{
		"redis/02" + unnamed:                                              "puzzle:a why:b java:c java:d",
		"redis/05" + unnamed:                                              "puzzle:c why:d java:a java:b", // its released notes have the attack last
		"redis/02 move\n> a\n>> [b] b\n>> [a] c":                          "why:a why:c verdict:b",
		"redis/13 move\n> a\n>> [a] b\n>> [c] c":                          "why:a verdict:c verdict:b", // its route has no choice
		"redis/02 move\n> a\n> b":                                         "why:a end:b",
		"redis/02 move\n> a\n>> [vote] b\n>> c\n>> [code] d\n>> [cure] e": "why:a code:d mend:b verdict:c end:e",
	} {
		p := mustBuild(t, "6 "+plan).Parts[0]
		var got []string
		for i := range len(p.Duel.Slides) + 3 {
			kind := "java"
			if i < len(p.Duel.Slides) {
				kind = string(p.Duel.Slides[i].Kind)
			} else if i == len(p.Duel.Slides)+2 {
				kind = "end"
			}
			if note := planNote.FindString(p.NotesAt(i, kind == "end")); note != "" {
				got = append(got, kind+":"+note)
			}
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%q: got %q, want %q", plan, got, want)
		}
	}
}

func TestBuild_exerciseIsNoPatch(t *testing.T) {
	if id := mustBuild(t, "8 redis/02 move\n4 exercise").Parts[1].Questions[0].Lesson.ID; id == "redis/03-get-then-del" {
		t.Errorf("the duel gives %s away", id)
	}
}

func TestBuild_noRunRepeats(t *testing.T) {
	for _, p := range mustBuild(t, "20 database/03 move\n20 zookeeper/02 move").Parts {
		seen := map[string]bool{}
		for i, b := range p.Duel.Slides {
			if b.Kind != route.KindDial {
				continue
			}
			at := p.Duel.Activities.Rounds[b.Round].Positions[b.Position]
			if seen[at.Result.En] {
				t.Errorf("%s: slide %d repeats a run: %s", p.Lesson.ID, i, at.Result.En)
			}
			seen[at.Result.En] = true
		}
	}
}

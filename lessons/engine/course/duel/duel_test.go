package duel

import (
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/lessonid"
	"github.com/lockstep-sim/lockstep/internal/dev/golden"
	"github.com/lockstep-sim/lockstep/lessons"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// TestBuild_everyLesson makes each lesson's runs once, and checks all that its screens say.
func TestBuild_everyLesson(t *testing.T) {
	for _, id := range scenarios.List() {
		if _, err := os.Stat(stripsFile(id)); err == nil && (fileOf(id) == nil || fileOf(id).Scenario == "" || fileOf(id).Puzzle != nil) {
			t.Errorf("%s has a strips.golden, but no screens.yaml with a duel", id)
		}
		if Phases(id) == nil {
			continue
		}
		t.Run(lessonid.Short(id), func(t *testing.T) {
			t.Parallel()
			b := &builder{file: fileOf(id), id: id}
			m, err := b.activities(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			checkPhases(t, id, m.Phases)
			if len(m.Sheets) == 0 {
				t.Error("the route shows no code")
			}
			if isTaught(id) {
				checkCode(t, m)
			}
			if len(m.Rounds) == 0 {
				checkVariants(t, id, m.Phases)
				return
			}
			if m.Attack() != nil {
				t.Run("strips", func(t *testing.T) { checkStrips(t, id, m) })
			}
			t.Run("guesses", func(t *testing.T) { checkGuesses(t, m) })
			t.Run("claims", func(t *testing.T) { checkClaims(t, b) })
			t.Run("cards", func(t *testing.T) { checkCards(t, b) })
			t.Run("runs", func(t *testing.T) { checkRuns(t, b, m) })
		})
	}
}

// isTaught reports whether a lesson is in the course, has a duel, or shows a plain lock's functions.
func isTaught(id string) bool {
	f := fileOf(id)
	isWhole := func(s sheet) bool { return s.Blocks[0].Whole != nil }
	return slices.Contains(lessons.Path(), id) || len(f.Rounds) > 0 || slices.ContainsFunc(slices.Collect(maps.Values(f.Sheets)), isWhole)
}

// checkCode requires that no line is cut or wraps at 80×24, and that each sheet fits.
func checkCode(t *testing.T, m *catalog.Activities) {
	const columns, rows = 76, 17
	var all []catalog.CodeLine
	for name, s := range m.Sheets {
		height := 0
		for _, b := range s.Blocks {
			all, height = append(all, b.Lines...), height+len(b.Lines)
			if !b.Caption.IsZero() {
				height++
			}
		}
		if height > rows {
			t.Errorf("the sheet %s has %d rows", name, height)
		}
	}
	for _, p := range m.Patches {
		all = append(all, p.Lines...)
	}
	if len(m.Patches) == 1 {
		t.Error("one patch is no choice")
	}
	for _, l := range all {
		if utf8.RuneCountInString(l.Text) > columns || strings.Contains(l.Text, "…") {
			t.Errorf("this line is too wide, or cut: %s", l.Text)
		}
	}
}

// checkPhases requires names that a link can tell from those of variants.
func checkPhases(t *testing.T, id string, phases []catalog.Phase) {
	sc, err := scenarios.Load(id)
	if err != nil {
		t.Fatal(err)
	}
	for _, phase := range phases {
		if isVariant := sc.Variant(phase.Name) != nil; isVariant != (phase.Kind == catalog.PhaseVariant) {
			t.Errorf("phase %v: a variant has its name: %t", phase, isVariant)
		}
	}
}

// checkVariants requires the manifest's main variants, in their order.
func checkVariants(t *testing.T, id string, phases []catalog.Phase) {
	var got []string
	for _, phase := range phases {
		if phase.Kind == catalog.PhaseVariant {
			got = append(got, phase.Name)
		}
	}
	if want := lessons.RouteOf(id).Variants; !slices.Equal(got, want) {
		t.Errorf("the route has the variants %q, but the manifest has %q", got, want)
	}
}

func checkClaims(t *testing.T, b *builder) {
	for _, runs := range b.runs {
		for _, r := range runs {
			for _, claim := range falseClaims(t, r) {
				t.Errorf("%s at %s: false claim: %s", r.round, r.value, claim)
			}
		}
	}
}

// falseClaims makes a run again, with the claims of its cards as expectations.
func falseClaims(t *testing.T, r *run) []string {
	var claims []string
	for _, c := range r.said {
		claims = append(claims, conditions(c.Claims)...)
	}
	_, met, err := r.execute(t.Context(), nil, claims)
	if err != nil {
		t.Fatal(r.named(err))
	}
	return slices.DeleteFunc(claims, func(c string) bool { return met[c] })
}

func TestClaims_plantedLie(t *testing.T) {
	const id = "redis/02-del-mis-delete"
	r := &run{file: retiredFiles()[id], id: id, round: catalog.AttackPhase, value: "400ms"}
	if err := r.measure(t.Context()); err != nil {
		t.Fatal(err)
	}
	if _, err := r.say([]card{{Claims: "breaks; holds; owner at {dial} = A; owner at {dial} = B"}}); err != nil {
		t.Fatal(err)
	}
	if got, want := falseClaims(t, r), []string{"holds", "owner at 400ms = A"}; !slices.Equal(got, want) {
		t.Errorf("false claims %q, want %q", got, want)
	}
}

var (
	handwrittenTime = regexp.MustCompile(`\d ?m?s\b`)
	unfilled        = regexp.MustCompile(`[{}]|\bnone\b| -\d|  |^$`)
)

// checkCards requires that every card appears somewhere, claims something, and takes its times from the run.
func checkCards(t *testing.T, b *builder) {
	appears, all := map[i18n.Text]bool{}, slices.Clone(b.Results)
	for name, round := range b.Rounds {
		all = append(all, round.Results...)
		for _, s := range round.Stops {
			all = append(all, s.card)
		}
		for _, r := range b.runs[name] {
			for _, c := range r.said {
				appears[c.Say] = true
				if text := r.fill(c.Say); unfilled.MatchString(text.En) || unfilled.MatchString(text.Zh) {
					t.Errorf("%s at %s: a value is missing in %q", name, r.value, text)
				}
			}
		}
	}
	measured := func(text string) []string {
		return slices.Compact(slices.Sorted(slices.Values(placeholder.FindAllString(text, -1))))
	}
	for _, c := range all {
		switch {
		case !appears[c.Say]:
			t.Errorf("never appears: %s", c.Say.En)
		case c.Claims == "":
			t.Errorf("claims nothing: %s", c.Say.En)
		case handwrittenTime.MatchString(placeholder.ReplaceAllString(c.Say.En+" "+c.Say.Zh, "")):
			t.Errorf("has a time written by hand: %s", c.Say.En)
		case c.Say.En == c.Say.Zh || !slices.Equal(measured(c.Say.En), measured(c.Say.Zh)):
			t.Errorf("its translation has other values: %s", c.Say.En)
		}
	}
}

// checkRuns requires that no run is cut short, which could hide a violation, and that each stop is narrated.
func checkRuns(t *testing.T, b *builder, d *catalog.Activities) {
	for name, round := range d.Rounds {
		if name == catalog.WinRound { // it ends with the damage; see TestPuzzle_timelines
			continue
		}
		if step := b.Rounds[name].Code; step != "" && round.CodeStep == 0 {
			t.Errorf("%s has no step %q", name, step)
		}
		for i, p := range round.Positions {
			tr, axis, at := p.Recording.Trace, p.Recording.Focus.Axis, name+" at "+b.runs[name][i].value
			if n := len(axis); (n > 0 || len(round.Positions) > 1) && axis[n-1] != (catalog.AxisPoint{At: float64(tr.Header().End) / 1e6, Share: 1}) {
				t.Errorf("%s: the axis ends at %v, and the run at %s", at, axis[n-1], trace.Instant(tr.Header().End))
			}
			waitsForEver := p.Breaks && b.Rule == "eventual-release"
			if busy := unfinished(tr); len(busy) > 0 && !waitsForEver {
				t.Errorf("%s: %v have not finished", at, busy)
			}
			told := catalog.TextIn(p.Recording, i18n.English).Narration
			for _, step := range p.Stops {
				narrates := func(m trace.Mark) bool { return m.Step == step && told[m.Name].Body != "" }
				if step > 0 && !slices.ContainsFunc(tr.Marks(), narrates) {
					t.Errorf("%s: step %d has no narration", at, step)
				}
			}
		}
	}
}

// unfinished returns the living clients that are in the middle of an action at the end.
func unfinished(tr *trace.Trace) []string {
	busy := map[string]bool{}
	for step := 1; step <= tr.Len(); step++ {
		switch e := tr.Event(step); {
		case e.Kind == trace.KindCall:
			busy[e.Actor] = true
		case e.Kind == trace.KindReturn, e.State == trace.StateCrashed:
			delete(busy, e.Actor)
		}
	}
	return slices.Sorted(maps.Keys(busy))
}

func stripsFile(id string) string { return "../../../" + id + "/strips.golden" }

// checkStrips compares a duel's outcomes with its golden file and with the verdicts on its patches.
// The file has a line for each round: an x where the dial breaks the rule, else a dot, and any count.
func checkStrips(t *testing.T, id string, d *catalog.Activities) {
	cells, got := map[string]string{}, ""
	for _, s := range d.Strips() {
		for _, p := range s.Positions {
			cell := "."
			if p.Breaks {
				cell = "x"
			}
			cells[s.Name] += cell + p.Count
		}
		got += cells[s.Name] + " " + s.Name + "\n"
	}
	golden.Check(t, stripsFile(id), got)
	if stops := fileOf(id).Rounds[catalog.AttackPhase].Stops; len(stops) > 0 && stops[0].At == "broken" {
		t.Error("stepping through the attack must begin before the lock breaks")
	}
	for _, p := range d.Patches {
		last := d.Rounds[p.LastRound()]
		if p.Right && strings.Contains(cells[p.Rounds[0]]+cells[last.Name], "x") || !p.Right && !last.Positions[last.Shown].Breaks {
			t.Errorf("the runs contradict the verdict on %q", p.Label.En)
		}
		challenge := d.Rounds[p.Challenge]
		if survives := !p.Right && len(p.Rounds) > 1; survives != (challenge != nil && challenge.HasGoal()) {
			t.Errorf("%q must have a challenge with a goal if, and only if, it survives the first attack", p.Label.En)
		}
		if unfilled.MatchString(p.Verdict.En) || unfilled.MatchString(p.Verdict.Zh) {
			t.Errorf("a value is missing in %q", p.Verdict)
		}
	}
}

// BenchmarkBuild reports the time for all runs of each lesson.
func BenchmarkBuild(b *testing.B) {
	for _, id := range scenarios.List() {
		if Phases(id) == nil {
			continue
		}
		b.Run(lessonid.Short(id), func(b *testing.B) {
			for b.Loop() {
				if _, err := Build(b.Context(), id, nil); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}

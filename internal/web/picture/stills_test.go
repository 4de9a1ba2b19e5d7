package picture

import (
	"math"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/extras"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/layout"
)

func stillsOf(t *testing.T, variant string) (s *Stills, stepAt func(mark string) int) {
	t.Helper()
	rec := lesson(t, "redis/02", variant, "", i18n.English).Recording
	s, err := NewStills(rec, i18n.English)
	if err != nil {
		t.Fatal(err)
	}
	steps := map[string]int{}
	for _, m := range rec.Trace.Marks() {
		steps[m.Name] = s.StepOf(m.Step)
	}
	return s, func(mark string) int { return steps[mark] }
}

// xOf returns the position of a time on the axis.
func xOf(t *testing.T, svg, time string) string {
	t.Helper()
	m := regexp.MustCompile(`<text x="([\d.]+)"[^>]*>` + time + `<`).FindStringSubmatch(svg)
	if m == nil {
		t.Fatalf("the axis lacks %s", time)
	}
	return m[1]
}

func TestStills_steadyAxis(t *testing.T) {
	s, at := stillsOf(t, "del")
	o := Options{Until: at("c-tries"), Width: 1400}
	early, late := string(s.Figure(at("b-granted"), o)), string(s.Figure(o.Until, o))
	if a, b := xOf(t, early, "102 ms"), xOf(t, late, "102 ms"); a != b {
		t.Errorf("102 ms moves from %s to %s", a, b)
	}
	if strings.Contains(early, "403 ms") || strings.Contains(early+late, " id=") {
		t.Error("a still shows a later time, or has an id")
	}
}

func TestStills_bareKeepsThePoint(t *testing.T) {
	for _, c := range []struct {
		id, variant string
		want        []string
	}{
		{"redis/05", "watchdog", []string{"|renews every 10 s|"}},
		{"fencing/01", "late-write", []string{"token 33: 1.2 s late|"}},
		{"why/03", "released-inside", []string{"|COMMIT|", "|BEGIN|", "|check|", "|insert|", "|lock|", "|unlock|"}},
	} {
		s, err := NewStills(lesson(t, c.id, c.variant, "", i18n.English).Recording, i18n.English)
		if err != nil {
			t.Fatal(err)
		}
		text := "|" + shown(t, string(s.Figure(len(s.Steps)-1, Options{Bare: true}))) + "|"
		for _, want := range c.want {
			contains(t, text, want)
		}
		if strings.Contains(text, "|→ ") {
			t.Errorf("%s: a bare figure shows a reply", c.id)
		}
	}
}

func TestStills_narrow(t *testing.T) {
	narrow := Options{Width: 690, Height: 420, Type: 19, Ahead: 0.27, Bare: true}
	for _, c := range []struct {
		id, variant, text string
		want              int
	}{
		{"why/01", "local-mutex", ">takes 1<", 3},
		{"why/03", "lock-outside", ">unlock<", 2},
	} {
		s, err := NewStills(lesson(t, c.id, c.variant, "", i18n.English).Recording, i18n.English)
		if err != nil {
			t.Fatal(err)
		}
		if got := strings.Count(string(s.Figure(len(s.Steps)-1, narrow)), c.text); got != c.want {
			t.Errorf("%s shows %s %d times, want %d", c.id, c.text, got, c.want)
		}
	}
}

func TestStills_size(t *testing.T) {
	s, at := stillsOf(t, "del")
	for _, height := range []float64{200, 500} { // less than the lanes need, and more
		contains(t, string(s.Figure(at("c-tries"), Options{Width: 900, Height: height, Type: 16})), format(`width="900" height="%v"`, height))
	}
	contains(t, shown(t, string(s.Headline(at("c-tries"), Options{}))), "|B, C|≠|redis says|C")
}

func TestStills_fixedAxis(t *testing.T) {
	m, err := extras.Content(nil).Activities(t.Context(), "consul/04-lock-delay")
	if err != nil {
		t.Fatal(err)
	}
	xs := map[float64]bool{}
	for _, p := range m.Attack().Positions {
		s, err := NewStills(p.Recording, i18n.English)
		if err != nil {
			t.Fatal(err)
		}
		for _, step := range []int{len(s.Steps) / 2, len(s.Steps) - 1} {
			v := s.view.at(step)
			f := newFigure(v, 0, v.frameFor(Options{Width: 1400}))
			xs[math.Round(f.x(1000))] = true
			if !slices.Contains(f.times, v.now.At) {
				t.Errorf("the scale lacks %v ms, so a gauge would end early", v.now.At)
			}
		}
	}
	if len(xs) != 1 {
		t.Errorf("1 s lies at %v", xs)
	}
}

// The slide with the answer to a question stops at the renewal, where the new lease has no length yet.
func TestStills_showRenewedLease(t *testing.T) {
	rec := lesson(t, "redis/06", "pexpire", "", i18n.English).Recording
	s, err := NewStills(rec, i18n.English)
	if err != nil {
		t.Fatal(err)
	}
	step := s.Violations[0].Step
	svg := string(s.Figure(step, Options{Until: step, Brief: true}))
	areas := regexp.MustCompile(`d="M([\d.]+) [\d.]+L[\d.]+ ([\d.]+)[^"]*L([\d.]+) [\d.]+V`).FindAllStringSubmatch(svg, -1)
	if len(areas) != 3 {
		t.Fatalf("the gauge has the areas %q, want A's lease, B's, and the renewed one", areas)
	}
	first, renewed := areas[0], areas[2]
	if renewed[2] != first[2] || renewed[1] == renewed[3] {
		t.Errorf("the renewed lease is %q, want it wide and as high as %q", renewed[0], first[0])
	}
}

func TestSVG_repeatedTokenAndCompressedTime(t *testing.T) {
	svg := written(t, SVG, lesson(t, "redis/09", "lost-token", "a-writes", i18n.English))
	for _, want := range []string{"|token 1|", "|token 1 again|", "|time compressed"} {
		contains(t, shown(t, svg), want)
	}
	if n := strings.Count(svg, layout.Measures.Compressed.Glyph); n != 3 {
		t.Errorf("%d marks of compression, want two on the axis and one in the legend", n)
	}
}

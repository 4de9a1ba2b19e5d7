package picture

import (
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/extras"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/library"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/layout"
)

// fixOf draws the last stop of a lesson's fix as a slide does.
func fixOf(t *testing.T, lesson string) (*figure, []drawnText) {
	t.Helper()
	id, err := library.Resolve(lesson)
	if err != nil {
		t.Fatal(err)
	}
	m, err := extras.Content(nil).Activities(t.Context(), id)
	if err != nil {
		t.Fatal(err)
	}
	round := m.Rounds[catalog.FixPhase]
	if m.Puzzle != nil {
		round = m.Rounds[catalog.HoldRound]
	}
	at := round.Positions[round.Shown]
	s, err := NewStills(at.Recording, i18n.English, at.Stops...)
	if err != nil {
		t.Fatal(err)
	}
	v := s.view.at(s.StepUpTo(slices.Max(at.Stops)))
	f := newFigure(v, 0, v.frameFor(Options{Width: 1472, Height: 500, Type: 21, Ahead: 0.12, Until: len(s.Steps) - 1}))
	f.draw(&layer{})
	return f, drawnTexts(t, "<g>"+f.labels.String()+"</g>")
}

// labelOf returns the first sign of a style, and its label.
func labelOf(t *testing.T, f *figure, texts []drawnText, style layout.Style) (layout.Sign, box) {
	t.Helper()
	for _, s := range f.signs {
		for _, d := range texts {
			if s.Style == style && f.labelsSign(d, s) {
				return s, textBox(d)
			}
		}
	}
	t.Fatalf("no sign of the style %s has a label", style)
	return layout.Sign{}, box{}
}

func TestFigure_failover(t *testing.T) {
	f, texts := fixOf(t, "redis/09")
	labelOf(t, f, texts, layout.StyleGap)
	if s, b := labelOf(t, f, texts, layout.StyleGhostCopy); math.Abs((b.y1+b.y2)/2-f.ys[s.To]) > 2 {
		t.Error("the label of a lost copy is not in its receiver's row")
	}
	if s, b := labelOf(t, f, texts, layout.StylePromoted); b.x2 > f.stepX(s.Step) {
		t.Error("the label of the promotion covers what follows it")
	}
	for _, d := range texts {
		if strings.HasSuffix(d.Text, "…") || strings.Contains(d.Text, "counts on it") {
			t.Errorf("%q is cut, or distracts from the rejection", d.Text)
		}
	}
}

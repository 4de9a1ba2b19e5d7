package cli

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/suggest"
	"github.com/lockstep-sim/lockstep/internal/cli/transcript"
	"github.com/lockstep-sim/lockstep/internal/course/duel"
	"github.com/lockstep-sim/lockstep/internal/course/library"
	"github.com/lockstep-sim/lockstep/internal/course/whatif"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/internal/web/page"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// legNames returns what --variant can name besides a scenario's variants: the other legs of its lesson's route.
// A user's file has none.
func legNames(src page.Source) (names []string) {
	if src.File != "" {
		return nil
	}
	legs := src.Content().Legs(src.ID)
	for _, leg := range legs {
		if src.Scenario.Variant(leg.Name) == nil {
			names = append(names, leg.Name)
		}
	}
	if !route.HasVariants(legs) {
		names = append(names, string(route.Remember))
	}
	return names
}

// namesLeg reports whether --variant is one of legs. In a duel without a fix, it changes "rematch" to the attack.
func (m *momentFlags) namesLeg(legs []string) bool {
	if m.variant == catalog.FixLeg && !slices.Contains(legs, m.variant) && slices.Contains(legs, catalog.AttackLeg) {
		m.variant = catalog.AttackLeg
	}
	return slices.Contains(legs, m.variant)
}

// checkVariant reports a --variant that is neither a variant nor one of legs, and lists both.
// Without legs, it leaves the check to the runner.
func (m *momentFlags) checkVariant(sc *script.Scenario, legs []string) error {
	if len(legs) == 0 || m.variant == "" || sc.Variant(m.variant) != nil || m.namesLeg(legs) {
		return nil
	}
	return fmt.Errorf("%w\n--variant also takes a part of the route: %s%s",
		runner.Check(sc, m.variant, runner.Options{}), strings.Join(legs, ", "), suggest.DidYouMean(m.variant, legs))
}

// legSubject returns a lesson that opens at the leg which --variant names.
func legSubject(src page.Source, m *momentFlags) (*subject, error) {
	if m.at != "" || !m.change().IsZero() {
		return nil, fmt.Errorf("%q is a part of the lesson's route: --at, --if and --set need a variant, such as %s",
			m.variant, src.Scenario.Variants[0].Name.Text)
	}
	return &subject{Source: src, setup: catalog.Setup{Lesson: src.ID, Variant: m.variant}, isLeg: true}, nil
}

// findDuelRun returns a lesson that opens at the duel's run which --variant names, with any change.
// The player writes such commands for a what-if in a duel.
func findDuelRun(name string, m *momentFlags) (*subject, error) {
	sc, err := openScenario(name)
	if err != nil {
		return nil, err
	}
	round, position, _ := catalog.ParseRunName(m.variant)
	run, err := duel.Scenario(sc.ID, round, position)
	if err != nil {
		return nil, err
	}
	if _, err := whatif.Open(context.Background(), run, round, m.change()); err != nil {
		return nil, err
	}
	setup := catalog.Setup{Lesson: sc.ID, Variant: m.variant, Change: m.change()}
	return &subject{Source: page.Source{Library: library.New(nil), ID: sc.ID}, setup: setup}, nil
}

// printLeg prints the leg that --variant names.
func (a *app) printLeg(ctx context.Context, s *subject, lang i18n.Lang) error {
	m, err := s.Content().Material(ctx, s.ID)
	if err != nil {
		return err
	}
	return transcript.WriteLeg(a.out, m, s.setup.Variant, lang)
}

// legRun returns the run that makes the point of the subject's leg. It fails for a leg without a run.
func (s *subject) legRun(ctx context.Context) (page.Variant, error) {
	m, err := s.Content().Material(ctx, s.ID)
	if err != nil {
		return page.Variant{}, err
	}
	if m.Duel == nil || m.Duel.Rounds[s.setup.Variant] == nil {
		return page.Variant{}, fmt.Errorf("%q has no run to draw: export it with --format html", s.setup.Variant)
	}
	r := m.Duel.Rounds[s.setup.Variant]
	return page.Variant{Label: r.Label, Recording: r.Positions[r.Shown].Recording}, nil
}

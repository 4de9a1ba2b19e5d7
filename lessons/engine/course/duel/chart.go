package duel

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/lessons/engine/course/manifest"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/sim/runner"
)

// ChartOf fills the chart of a manifest, which must have one, with the measures of the lesson's variants.
// It fails if a variant has measured no time.
func ChartOf(m *manifest.Manifest, results []*runner.Result) (*catalog.Chart, error) {
	chart := &catalog.Chart{Ask: m.Chart.Ask}
	for _, r := range results {
		measured, err := time.ParseDuration(r.Measure(m.Chart.Measure))
		if err != nil {
			return nil, fmt.Errorf("the bar of %s: %w", r.Variant, err)
		}
		bar := catalog.Bar{Label: m.Variants[r.Variant].Label, Time: measured, Note: m.Chart.Notes[r.Variant]}
		chart.Bars = append(chart.Bars, bar)
	}
	slices.SortStableFunc(chart.Bars, func(a, b catalog.Bar) int { return cmp.Compare(a.Time, b.Time) })
	return chart, nil
}

// chartSheet runs the lesson's variants, and returns a sheet with their chart.
func (b *builder) chartSheet(ctx context.Context, s sheet) (catalog.Sheet, error) {
	if manifest.Of(b.id).Chart == nil {
		return catalog.Sheet{}, errors.New("lesson.yaml has no chart")
	}
	results, err := runner.Settings{Scenario: b.variants}.RunAll(ctx)
	if err != nil {
		return catalog.Sheet{}, err
	}
	chart, err := ChartOf(manifest.Of(b.id), results)
	if err != nil {
		return catalog.Sheet{}, err
	}
	return catalog.Sheet{Title: chart.Ask, Chart: chart, Text: s.Say}, nil
}

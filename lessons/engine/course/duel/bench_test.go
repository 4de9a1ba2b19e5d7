package duel

import (
	"testing"

	"github.com/lockstep-sim/lockstep/base/lessonid"
	"github.com/lockstep-sim/lockstep/scenarios"
)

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

package runner_test

import (
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/runner"
)

// BenchmarkPlainRedis runs a lesson on the twin and on the textbook lock in turn. The twin should
// take at most 1.25 times as long.
func BenchmarkPlainRedis(b *testing.B) {
	for id, variant := range map[string]string{"redis/02": "compare-and-delete", "redis/05": "watchdog", "redis/21": "own-server"} {
		sc, err := scenarios.Load(id)
		if err != nil {
			b.Fatal(err)
		}
		b.Run(id, func(b *testing.B) {
			took := map[string]time.Duration{}
			for b.Loop() {
				for _, kind := range []string{"redis/plain", "redis/textbook"} {
					start := time.Now()
					if _, err := runner.Run(b.Context(), sc, variant, runner.Options{Set: map[string]string{"kind": kind}}); err != nil {
						b.Fatal(err)
					}
					took[kind] += time.Since(start)
				}
			}
			b.ReportMetric(float64(took["redis/plain"])/float64(took["redis/textbook"]), "plain/textbook")
		})
	}
}

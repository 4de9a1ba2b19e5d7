package schedule

import (
	"os"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/sim/script"
)

func benchFile(b *testing.B, name string) *script.Scenario {
	b.Helper()
	src, err := os.ReadFile("testdata/bench/" + name + ".txt")
	if err != nil {
		b.Fatal(err)
	}
	return parse(b, string(src))
}

// BenchmarkVerdicts is the search of a test. Its target is 10 s with -cpu 1.
func BenchmarkVerdicts(b *testing.B) {
	sc := benchFile(b, "payout")
	for b.Loop() {
		s, err := Solver{}.Verdicts(b.Context(), sc)
		if err != nil {
			b.Fatal(err)
		}
		b.Log(wins(s))
	}
}

// BenchmarkOnServer searches on a PostgreSQL that shares two cores with it. The targets of the whole search are 5 s for
// the typical file, and 45 s for the payout.
func BenchmarkOnServer(b *testing.B) {
	ctx, _ := connect(b, realserver.Postgres(b).DSN())
	for name, sc := range map[string]*script.Scenario{"typical": testFile(b, "coupon"), "payout": benchFile(b, "payout-as-typed")} {
		b.Run(name+"/whole", func(b *testing.B) {
			for b.Loop() {
				if s, err := (Solver{}).Solve(ctx, sc); err != nil || s.NotOnServer != nil {
					b.Fatal(s, err)
				}
			}
		})
		b.Run(name+"/verdicts", func(b *testing.B) {
			for b.Loop() {
				if s, err := (Solver{}).Verdicts(ctx, sc); err != nil || s.NotOnServer != nil {
					b.Fatal(s, err)
				}
			}
		})
	}
}

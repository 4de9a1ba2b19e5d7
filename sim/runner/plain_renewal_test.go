package runner_test

import (
	"testing"

	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// A picture labels a request "if mine" by its terms.
func TestTerms_renewalThatIgnoresItsOwner(t *testing.T) {
	for kind, want := range map[string]bool{"redis/plain": true, "redis/plain/renew-without-owner": false} {
		sc, err := script.Parse("renewal", []byte("param ttl=3s kind="+kind+"\nclient A: acquire; work 1500ms; release\n"))
		if err != nil {
			t.Fatal(err)
		}
		r, err := runner.Settings{Scenario: sc}.Run(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		ifMine := false
		for step := 1; step <= r.Trace.Len(); step++ {
			if op := r.Trace.Event(step).Op; op != nil && op.Purpose == trace.PurposeRenew {
				ifMine = op.Terms.If == trace.IfMine
			}
		}
		if ifMine != want {
			t.Errorf("%s renews only for its owner: %t", kind, ifMine)
		}
	}
}

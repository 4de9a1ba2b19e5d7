package zk_test

import (
	"testing"

	"go.uber.org/goleak"

	"github.com/lockstep-sim/lockstep/internal/dev/testflag"
)

// TestMain draws the same sequences of calls in every run, unless a seed is given.
func TestMain(m *testing.M) {
	testflag.Default(map[string]string{"rapid.seed": "1"})
	goleak.VerifyTestMain(m)
}

// Package sweep keeps a plain "go test ./..." short. Wide tests run in full only in the gate, which sets LOCKSTEP_WIDE.
// Sweeps, which go through every lesson, search for long or compile programs, run in full only with LOCKSTEP_SWEEPS.
// That variable includes the wide tests.
package sweep

import (
	"os"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/testenv"
)

const (
	variable     = "LOCKSTEP_SWEEPS"
	wideVariable = "LOCKSTEP_WIDE"
)

// Wanted reports whether LOCKSTEP_SWEEPS is set.
func Wanted() bool { return os.Getenv(variable) != "" }

// Only skips the test unless sweeps are [Wanted].
func Only(t testing.TB) {
	t.Helper()
	testenv.Switch(variable).SkipUnlessSet(t)
}

// sampleStep is the distance between two items of a sample. Of the lessons, it leaves seven.
const sampleStep = 13

// Sample returns all items if sweeps are [Wanted], and otherwise the first and every thirteenth after it.
func Sample[T any](items []T) []T {
	if Wanted() {
		return items
	}
	var sample []T
	for i := 0; i < len(items); i += sampleStep {
		sample = append(sample, items[i])
	}
	return sample
}

// WideWanted reports whether LOCKSTEP_WIDE or LOCKSTEP_SWEEPS is set.
func WideWanted() bool { return Wanted() || os.Getenv(wideVariable) != "" }

// Wide skips the test unless [WideWanted].
func Wide(t testing.TB) {
	t.Helper()
	if !Wanted() {
		testenv.Switch(wideVariable).SkipUnlessSet(t)
	}
}

// First returns all items if [WideWanted], and otherwise only the first.
func First[T any](items []T) []T {
	if WideWanted() {
		return items
	}
	return items[:1]
}

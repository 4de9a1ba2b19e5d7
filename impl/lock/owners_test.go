package lock_test

import (
	"regexp"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

func TestOwners_nil(t *testing.T) {
	var random lock.Owners
	a, b := random.New(), random.New()
	if a == b || !regexp.MustCompile(`^[A-Z0-9]{26}$`).MatchString(a) {
		t.Errorf("New = %q, then %q, want different ids of 26 letters and digits", a, b)
	}
}

func TestOwners_set(t *testing.T) {
	if got := lock.Owners(func() string { return "A#1" }).New(); got != "A#1" {
		t.Errorf("New = %q, want A#1", got)
	}
}

package impl_test

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/analysis/vet"
)

func TestImpl_threeRules(t *testing.T) {
	r, err := vet.Check(".")
	if err != nil {
		t.Fatal(err)
	}
	for _, b := range r.Breaches {
		// The real clock and the embedded servers run in real time.
		if folder, _, _ := strings.Cut(filepath.ToSlash(b.File), "/"); folder != "clock" && folder != "embedded" {
			t.Error(b)
		}
	}
}

package golden

import (
	"path/filepath"
	"testing"
)

// recorder notes a failure without failing the test.
type recorder struct {
	testing.TB
	failed bool
}

func (r *recorder) Errorf(string, ...any) { r.failed = true }

func TestCheck(t *testing.T) {
	defer func(old bool) { *update = old }(*update)
	path := filepath.Join(t.TempDir(), "new", "a.golden")
	for _, step := range []struct {
		name, got     string
		update, fails bool
	}{
		{name: "missing", fails: true},
		{name: "created", got: "a", update: true},
		{name: "different", got: "b", fails: true},
		{name: "kept after a failure", got: "a"},
		{name: "rewritten", got: "b", update: true},
		{name: "equal", got: "b"},
	} {
		*update = step.update
		r := &recorder{TB: t}
		Check(r, path, step.got)
		if r.failed != step.fails {
			t.Errorf("%s: failed = %t, want %t", step.name, r.failed, step.fails)
		}
	}
}

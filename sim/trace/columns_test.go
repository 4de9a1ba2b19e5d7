package trace_test

import (
	"slices"
	"testing"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

func TestColumns(t *testing.T) {
	for answer, want := range map[string][]string{
		"1, 'it''s; a, b', NULL, -2.50": {"1", "'it''s; a, b'", "NULL", "-2.50"},
		"1, 'cut, sh…":                  {"1"},
		"1, 'it''s cut…":                {"1"},
		"1, 23…":                        {"1"},
		"1, 2; 3, 4":                    nil,
		"1, 'a'; 3, 'cut…":              nil,
		trace.NoRow:                     nil,
	} {
		if got := trace.Columns(answer); !slices.Equal(got, want) {
			t.Errorf("Columns(%q) = %q, want %q", answer, got, want)
		}
	}
}

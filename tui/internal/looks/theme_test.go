package looks

import (
	"slices"
	"strings"
	"testing"
)

func TestBackgroundFrom_values(t *testing.T) {
	for value, want := range map[string]Background{
		"":             BackgroundUnknown,
		"15":           BackgroundUnknown,
		";0":           BackgroundUnknown,
		"0;default":    BackgroundUnknown,
		"0;16":         BackgroundUnknown,
		"0;-1":         BackgroundUnknown,
		"15;0":         BackgroundDark,
		"7;8":          BackgroundDark,
		"15;default;0": BackgroundDark,
		"0;7":          BackgroundLight,
		"0;15":         BackgroundLight,
		"0;default;15": BackgroundLight,
	} {
		if got := BackgroundFrom(value); got != want {
			t.Errorf("%q: got %d, want %d", value, got, want)
		}
	}
}

// Yellow and most bright colours vanish on a light background, and normal blue, red and
// magenta on a dark one.
func TestNewTheme_readableColours(t *testing.T) {
	for name, tt := range map[string]struct {
		behind  Background
		avoided []string
	}{
		"unknown": {BackgroundUnknown, []string{"30", "33", "34", "37", "31", "35", "90", "92", "93", "96", "97"}},
		"light":   {BackgroundLight, []string{"33", "37", "9"}},
		"dark":    {BackgroundDark, []string{"30", "34", "90"}},
	} {
		for role := range numRoles {
			sequence := NewTheme(false, Colors16, tt.behind).On(role)
			parameters := strings.Split(strings.TrimSuffix(strings.TrimPrefix(sequence, "\x1b["), "m"), ";")
			for _, a := range tt.avoided {
				if slices.ContainsFunc(parameters, func(p string) bool {
					return p == a || len(a) == 1 && len(p) == 2 && strings.HasPrefix(p, a)
				}) {
					t.Errorf("%s: role %d uses %q", name, role, sequence)
				}
			}
		}
	}
}

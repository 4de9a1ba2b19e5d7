package traceview

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/sentence"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
)

// forms returns the forms of a text, which bars separate, with args filled in.
func (s *stepView) forms(text i18n.Text, args ...any) []string {
	return sentence.Forms(text, s.Lang, args...)
}

func fits(width int, forms []string) bool {
	return slices.ContainsFunc(forms, func(f string) bool { return cells.Width(f) <= width })
}

// narrowest returns the least width of the forms, or 0 if there are none.
func narrowest(forms []string) (width int) {
	for i, f := range forms {
		if w := cells.Width(f); i == 0 || w < width {
			width = w
		}
	}
	return width
}

// telling returns the least width in which a text need not fall back on its last form.
func telling(forms []string) int {
	if len(forms) > 1 {
		forms = forms[:len(forms)-1]
	}
	return narrowest(forms)
}

// choose returns the first form that fits, or else the last one cut. It never cuts within a
// number, since the rest would read as another number.
func (s *stepView) choose(width int, forms []string) string {
	last := ""
	for _, last = range forms {
		if cells.Width(last) <= width {
			return last
		}
	}
	room := width - cells.Width(s.Sign.Ellipsis)
	if last == "" || room < 0 {
		return ""
	}
	const digits = "0123456789."
	kept := cells.Fit(last, room, "")
	if strings.IndexByte(digits, last[len(kept)]) >= 0 {
		kept = strings.TrimRight(kept, digits)
	}
	return strings.TrimSuffix(strings.TrimRight(kept, " "), s.Sign.Ellipsis) + s.Sign.Ellipsis
}

func prefixed(prefix string, forms []string) []string { return combine([]string{prefix}, "", forms) }

// combine joins each form of a to each form of b. It shortens b first.
func combine(a []string, between string, b []string) []string {
	out := make([]string, 0, len(a)*len(b))
	for _, x := range a {
		for _, y := range b {
			out = append(out, x+between+y)
		}
	}
	return out
}

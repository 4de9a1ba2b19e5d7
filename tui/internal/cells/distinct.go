package cells

import (
	"slices"
	"strconv"
	"strings"
)

// Distinct returns the names in at most width cells each, cut in the middle. Names that would
// then look alike keep the part from where they differ instead, and are numbered if even that
// does not help.
func Distinct(names []string, width int, ellipsis string) []string {
	out, alike := make([]string, len(names)), map[string][]string{}
	for i, name := range names {
		out[i] = FitMiddle(name, width, ellipsis)
		alike[out[i]] = append(alike[out[i]], name)
	}
	taken := map[string]bool{}
	for i, name := range names {
		if group := alike[out[i]]; len(group) > 1 && out[i] != name {
			out[i] = Fit(ellipsis+name[commonPrefix(slices.Min(group), slices.Max(group)):], width, "")
		}
		if taken[out[i]] {
			out[i] = "#" + strconv.Itoa(i+1)
		}
		taken[out[i]] = true
	}
	return out
}

// commonPrefix returns the length in bytes of the characters with which both texts begin.
func commonPrefix(a, b string) int {
	for i, r := range a {
		if i >= len(b) || !strings.HasPrefix(b[i:], string(r)) {
			return i
		}
	}
	return min(len(a), len(b))
}

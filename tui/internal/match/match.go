// Package match compares queries with English and Chinese text and steps through hits.
package match

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/lockstep-sim/lockstep/tui/internal/cells"
)

// Words splits a query into the words that [All] looks for.
func Words(query string) []string { return strings.Fields(strings.ToLower(query)) }

// Normalize lowers the case of text and drops the optional spaces next to Chinese
// characters.
func Normalize(text string) string {
	var b strings.Builder
	last := ' '
	for word := range strings.FieldsSeq(strings.ToLower(text)) {
		if first, _ := utf8.DecodeRuneInString(word); !cells.Wide(last) && !cells.Wide(first) {
			b.WriteByte(' ')
		}
		b.WriteString(word)
		last, _ = utf8.DecodeLastRuneInString(word)
	}
	return b.String()
}

// All reports whether a normalized text contains all words.
func All(text string, words []string) bool {
	return !slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(text, w) })
}

// Hits are the steps or text offsets that a search found, ascending.
type Hits []int

// Has reports whether a step or offset is a hit.
func (h Hits) Has(at int) bool {
	_, ok := slices.BinarySearch(h, at)
	return ok
}

// Next returns the first hit after at if direction is positive, and otherwise the last one
// before it. It wraps around, and returns -1 if there are no hits.
func (h Hits) Next(at, direction int) int {
	if len(h) == 0 {
		return -1
	}
	if direction > 0 {
		i, _ := slices.BinarySearch(h, at+1)
		return h[i%len(h)]
	}
	i, _ := slices.BinarySearch(h, at)
	return h[(i-1+len(h))%len(h)]
}

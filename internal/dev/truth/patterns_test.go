package truth

import (
	"regexp"
	"slices"
	"strings"
)

// wording is the value of a row in English, and the condition under which it is true.
type wording struct {
	pattern *regexp.Regexp
	holds   func(c claim, parts []string) bool // parts are the pattern's groups
}

var placeholders = strings.NewReplacer("TIME", `([\d.]+ ?(?:[µm]?s|min|h)|0)`, "WHO", `([^ ]+)`)

func saying(pattern string, holds func(claim, []string) bool) wording {
	return wording{regexp.MustCompile("^(?:" + placeholders.Replace(pattern) + ")$"), holds}
}

func word(pattern string, holds func(claim) bool) wording {
	return saying(pattern, func(c claim, _ []string) bool { return holds(c) })
}

// fits reports whether a label is one of some wordings, and holds.
func (c claim) fits(list []wording, label string) bool {
	return slices.ContainsFunc(list, func(w wording) bool {
		parts := w.pattern.FindStringSubmatch(label)
		return parts != nil && w.holds(c, parts[1:])
	})
}

package runview

import (
	"slices"
	"strings"
)

// This file holds all code of the package that takes a run's texts apart.

// shortResults abbreviates an action's result in either language. "work: skipped, the
// lock was not granted" gives "work: skipped" and "skipped".
func shortResults(text string) []string {
	brief, _, _ := strings.Cut(strings.ReplaceAll(text, "，", ","), ",")
	for _, colon := range []string{": ", "："} {
		if _, outcome, ok := strings.Cut(brief, colon); ok {
			return []string{brief, outcome}
		}
	}
	return []string{brief, brief}
}

// withoutOptions shortens "acquire timeout=5s write" to "acquire write".
func withoutOptions(text string) string {
	return strings.Join(slices.DeleteFunc(strings.Fields(text), func(w string) bool { return strings.Contains(w, "=") }), " ")
}

// commands returns text followed by shorter forms that omit the lock's name. In a run with
// several locks the name matters, so the options go first.
func (s *scene) commands(text string) []string {
	out := []string{text}
	if command, _, ok := strings.Cut(text, " NX PX "); ok && len(s.line.Locks) > 1 {
		out = append(out, command, command[:strings.LastIndex(command, " ")])
	}
	if key := s.line.Header.Lock; key != "" && strings.Contains(text, key) {
		out = append(out, strings.ReplaceAll(text, key, s.Sign.Ellipsis))
	}
	return out
}

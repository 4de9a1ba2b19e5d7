// Package phrase abbreviates the commands and replies of stores for narrow lanes. Lock code
// and servers write these texts; the simulator's own sentences are facts of sim/trace.
package phrase

import (
	"regexp"
	"strings"
	"sync"
)

// Short returns the abbreviations of a command or a reply, longest first, or nil if there
// are none.
func Short(text string, chinese bool) []string {
	for i, literals := range patterns() {
		args, ok := match(literals, text)
		if !ok {
			continue
		}
		forms := short[i][1]
		if chinese && short[i][2] != "" {
			forms = short[i][2]
		}
		out := strings.Split(forms, "|")
		for j, form := range out {
			out[j] = slot.ReplaceAllStringFunc(form, func(n string) string { return args[n[1]-'1'] })
		}
		return out
	}
	return nil
}

var slot = regexp.MustCompile(`\{[1-9]\}`)

// patterns returns the texts around the slots of each row of short.
var patterns = sync.OnceValue(func() (out [][]string) {
	for _, row := range short {
		out = append(out, slot.Split(row[0], -1))
	}
	return out
})

// match returns the shortest parts of text between two or more literals.
func match(literals []string, text string) (args []string, ok bool) {
	rest, ok := strings.CutPrefix(text, literals[0])
	if !ok {
		return nil, false
	}
	last := len(literals) - 1
	for _, l := range literals[1:last] {
		arg, after, found := strings.Cut(rest, l)
		if !found {
			return nil, false
		}
		args, rest = append(args, arg), after
	}
	arg, ok := strings.CutSuffix(rest, literals[last])
	return append(args, arg), ok
}

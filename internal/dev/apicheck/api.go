// Package apicheck lists the exported API of a module and reports changes that
// break its users. Its tests compare this module with the files in api/.
package apicheck

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// API maps each symbol, such as "impl/lock.Lease.Key", to its description.
type API map[string]string

// Parse reads the format of [API.String]. It fails on a line without a description.
func Parse(text string) (API, error) {
	api := API{}
	for line := range strings.Lines(text) {
		symbol, description, ok := strings.Cut(strings.TrimSpace(line), ": ")
		if !ok {
			return nil, fmt.Errorf("line %q is not of the form \"symbol: description\"", line)
		}
		api[symbol] = description
	}
	return api, nil
}

// String returns one line for each symbol, sorted.
func (a API) String() string {
	var b strings.Builder
	for _, symbol := range slices.Sorted(maps.Keys(a)) {
		fmt.Fprintf(&b, "%s: %s\n", symbol, a[symbol])
	}
	return b.String()
}

func (a API) has(symbol string) bool { return a[symbol] != "" }

// Additions returns the entries of current that are not in released.
func Additions(released, current API) API {
	added := maps.Clone(current)
	maps.DeleteFunc(added, func(symbol, description string) bool { return released[symbol] == description })
	return added
}

// Breaks returns one message for each released symbol that is gone or has changed
// incompatibly. Each message starts with the symbol and a colon.
func Breaks(released, current API) []string {
	var breaks []string
	for _, symbol := range slices.Sorted(maps.Keys(released)) {
		was, is := released[symbol], current[symbol]
		switch {
		case is == "":
			breaks = append(breaks, fmt.Sprintf("%s: removed\n\treleased: %s", symbol, was))
		case !released.allows(symbol, is):
			breaks = append(breaks, fmt.Sprintf("%s: changed\n\treleased: %s\n\tcurrent:  %s", symbol, was, is))
		}
	}
	return breaks
}

// Qualifiers in descriptions. The first three restrict users, so they may go away.
const (
	incomparable = "incomparable "
	pointer      = "pointer "
	promoted     = "promoted "
	sealed       = " (sealed)"
	opaque       = " (with unexported fields)"
)

// allows reports whether users of symbol still compile when it has the description is.
func (a API) allows(symbol, is string) bool {
	was := strings.TrimSuffix(a[symbol], opaque)
	is = strings.TrimSuffix(is, opaque)
	if head, ok := strings.CutSuffix(was, sealed); ok {
		return strings.HasPrefix(is, head)
	}
	if is == promoted+was {
		// A literal cannot set a promoted field, but a struct with unexported
		// fields comes from a constructor.
		owner := symbol[:strings.LastIndex(symbol, ".")]
		return strings.HasSuffix(a[owner], opaque)
	}
	return slices.Contains([]string{is, incomparable + is, pointer + is, promoted + is}, was) || is == "var "+was
}

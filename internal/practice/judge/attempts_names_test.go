package judge

import (
	"fmt"
	"math/big"
	"regexp"
	"strconv"
	"strings"
)

// spell builds the key as exercise 11 does, with the number in another form.
func spell(normal func(number string) string) func(*mutex) {
	return func(m *mutex) {
		kind, number, _ := strings.Cut(strings.TrimSpace(m.name), ":")
		m.key = "lock:" + strings.ToLower(kind) + ":" + normal(number)
	}
}

var attempts11 = []attempt{{
	// Wrong: 420 becomes 42.
	name: "trim both ends", fails: `from locking order 420`,
	setup: spell(func(s string) string { return strings.Trim(s, "0") }),
}, {
	// Wrong: a leading zero means octal.
	name: "base 0", fails: `B believes .* A holds it`,
	setup: spell(func(s string) string {
		n, _ := strconv.ParseInt(s, 0, 64)
		return fmt.Sprint(n)
	}),
}, {
	// Wrong: all large numbers share a key, and checkout's keys change.
	name: "32 bits", fails: `no longer in the key lock:order:4294967297`,
	setup: spell(func(s string) string {
		n, _ := strconv.ParseInt(s, 10, 32)
		return fmt.Sprint(n)
	}),
}, {
	// Wrong: 1002 becomes 12.
	name: "remove runs of zeros", fails: `no longer in the key lock:order:100`,
	setup: spell(func(s string) string { return regexp.MustCompile(`^0+|00+`).ReplaceAllString(s, "") }),
}, {
	// Right: it parses numbers of any size.
	name: "big integer",
	setup: spell(func(s string) string {
		if n, ok := new(big.Int).SetString(s, 10); ok {
			return n.String()
		}
		return s
	}),
}, {
	// Right: only leading zeros go.
	name:  "regular expression",
	setup: spell(func(s string) string { return regexp.MustCompile(`^0+(\d)`).ReplaceAllString(s, "$1") }),
}}

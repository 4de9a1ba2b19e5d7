package script

import (
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/sim/internal/testbed"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// Type is the type of a value.
type Type string

// The types of values.
const (
	TypeDuration Type = "duration" // a length of time or an instant: 400ms, 1.5s, 2m
	TypeInteger  Type = "integer"  // a whole number, which may be negative
	TypeWord     Type = "word"     // a letter, then letters, digits and . _ / -
	TypeChoice   Type = "choice"   // one of a few words

	// Names cannot be replaced by parameters.
	typeResource = Type(verbs.TypeResource) // the name of a resource
	typeClient   = Type(verbs.TypeClient)   // the name of a client
	typeText     = Type(verbs.TypeText)     // any word, such as a store's reply
	typeLock     = Type(verbs.TypeLock)     // the key of a lock
)

// placeholder returns the type's symbol in the reference.
func (t Type) placeholder() string {
	switch t {
	case TypeDuration:
		return "D"
	case TypeInteger:
		return "N"
	case typeClient:
		return "CLIENT"
	case typeLock:
		return "KEY"
	}
	return "WORD"
}

// maxDuration keeps sums of times far from the end of int64 nanoseconds.
const maxDuration = 10_000 * time.Hour

// ParseDuration reads a duration or a virtual time in Go's syntax (400ms, 1.5s, 2m), from 0 to
// 10,000 hours.
func ParseDuration(s string) (time.Duration, error) {
	d, err := time.ParseDuration(s)
	switch {
	case err != nil || strings.HasPrefix(s, "+"):
		return 0, fmt.Errorf("bad duration %q: write it like 400ms, 1.5s or 2m", s)
	case d < 0:
		return 0, fmt.Errorf("negative duration %q", s)
	case d > maxDuration:
		return 0, fmt.Errorf("duration %q is longer than 10,000 hours", s)
	}
	return d, nil
}

// parseInteger reads a number within ±2^53, so that sums cannot overflow.
func parseInteger(s string) (int64, error) {
	n, err := strconv.ParseInt(s, 10, 64)
	if errors.Is(err, strconv.ErrRange) || n > testbed.MaxInteger || n < -testbed.MaxInteger {
		return 0, fmt.Errorf("number %q is out of range: at most %d either way", s, testbed.MaxInteger)
	}
	if err != nil || strings.HasPrefix(s, "+") {
		return 0, fmt.Errorf("bad number %q: write it like 5 or -2", s)
	}
	return n, nil
}

// check returns an error unless s is a literal of type t.
func (t Type) check(s string) error {
	var err error
	switch t {
	case TypeDuration:
		_, err = ParseDuration(s)
	case TypeInteger:
		_, err = parseInteger(s)
	case TypeWord, TypeChoice:
		if !isWord(s) {
			err = fmt.Errorf("bad word %q: a letter from a to z or A to Z, then such letters, digits and . _ / -", s)
		}
	}
	return err
}

// typeOf infers the type of a literal.
func typeOf(s string) (Type, error) {
	for _, t := range []Type{TypeInteger, TypeDuration, TypeWord} {
		if t.check(s) == nil {
			return t, nil
		}
	}
	if sqltext.IsDecimal(s) {
		return "", fmt.Errorf("bad value %q: a parameter has no fraction, so write the number into the SQL, or give a duration its unit", s)
	}
	return "", fmt.Errorf("bad value %q: neither a duration (400ms) nor a number nor a word", s)
}

var isWord = regexp.MustCompile(`^[A-Za-z][\w./-]*$`).MatchString

// maxName keeps names narrow enough for a lane of the timeline.
const maxName = 40

// checkName returns an error unless s can name a client, parameter, resource or mark.
func checkName(s string) error {
	if err := checkVariantName(s); err != nil {
		return err
	}
	if len(s) > maxName {
		return fmt.Errorf("name %q is longer than %d characters", s, maxName)
	}
	return nil
}

// checkVariantName is [checkName] for any length, because the variant of a puzzle's win spells out its moves.
func checkVariantName(s string) error {
	if !isWord(s) || strings.ContainsAny(s, "./") {
		return fmt.Errorf("bad name %q: a letter from a to z or A to Z, then such letters, digits, _ and -", s)
	}
	return nil
}

// isRef reports whether a value refers to a parameter, and to which.
func isRef(text string) (name string, ok bool) { return strings.CutPrefix(text, "$") }

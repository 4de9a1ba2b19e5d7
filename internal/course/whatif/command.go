package whatif

import (
	"fmt"
	"regexp"
	"strings"
	"unicode/utf8"

	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// Command returns the shell command that opens a setup at a moment, which may be empty.
// The setup's lesson is an ID or the path of a file.
func Command(s catalog.Setup, at string) string {
	if strings.HasPrefix(s.Lesson, "-") {
		s.Lesson = "./" + s.Lesson
	}
	words := []string{"lockstep", "play", Quote(s.Lesson)}
	add := func(flag string, values ...string) {
		for _, value := range values {
			if value != "" {
				words = append(words, flag, Quote(value))
			}
		}
	}
	add("--variant", s.Variant)
	add("--at", at)
	add("--if", s.Change.If...)
	add("--set", s.Change.Set...)
	return strings.Join(words, " ")
}

var plainWord = regexp.MustCompile(`^[\pL\pN_./-][\pL\pN_./=:+-]*$`)

// Quote returns a text as one word of a POSIX shell, without control characters.
func Quote(text string) string {
	switch {
	case plainWord.MatchString(text):
		return text
	case text == "" || script.Printable(text) == text:
		return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'"
	}
	var escaped strings.Builder
	for _, b := range []byte(text) {
		if b < utf8.RuneSelf && plainWord.Match([]byte{b}) {
			escaped.WriteByte(b)
		} else {
			fmt.Fprintf(&escaped, `\%03o`, b)
		}
	}
	return "$'" + escaped.String() + "'"
}

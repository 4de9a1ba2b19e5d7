package listing

import (
	"regexp"
	"strings"
	"unicode/utf8"
)

// stepWord matches a word of a step or a statement. A literal is one word, even with spaces.
var stepWord = regexp.MustCompile(`(?:'[^']*'|"[^"]*"|\S)+`)

// Abridge shortens a step to a number of characters. It leaves out words in the middle, because an ending such as
// FOR UPDATE matters. It cuts a word only if that is not enough.
func Abridge(step string, most int) string {
	const lastWords = 2
	if utf8.RuneCountInString(step) <= most {
		return step
	}
	words := stepWord.FindAllString(step, -1)
	end := len(words) - lastWords
	for kept := end - 1; kept > 0; kept-- {
		short := strings.Join(words[:kept], " ") + " … " + strings.Join(words[end:], " ")
		if utf8.RuneCountInString(short) <= most {
			return short
		}
	}
	return string([]rune(step)[:most-1]) + "…"
}

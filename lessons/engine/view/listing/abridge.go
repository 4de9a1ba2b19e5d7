package listing

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/lockstep-sim/lockstep/base/abridge"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

// spacedWord matches a word. A literal is one word, even with spaces.
var spacedWord = regexp.MustCompile(`(?:'[^']*'|"[^"]*"|\S)+`)

// Abridge shortens a value or a row of values to a number of characters. It leaves out words in the middle, and
// cuts a word only if that is not enough.
func Abridge(text string, most int) string {
	const lastWords = 2
	if utf8.RuneCountInString(text) <= most {
		return text
	}
	words := spacedWord.FindAllString(text, -1)
	end := len(words) - lastWords
	for kept := end - 1; kept > 0; kept-- {
		short := strings.Join(words[:kept], " ") + " … " + strings.Join(words[end:], " ")
		if utf8.RuneCountInString(short) <= most {
			return short
		}
	}
	return string([]rune(text)[:most-1]) + "…"
}

// AbridgeSQL shortens the statements in the result of [Changes]. Both sides of a change are shortened alike, but
// never where they differ.
func AbridgeSQL(lines []catalog.CodeLine) []catalog.CodeLine {
	const before, after = 0, 1
	sides := make([][]string, 2)
	for _, l := range lines {
		if l.Sign != "+" {
			sides[before] = append(sides[before], l.Text)
		}
		if l.Sign != "-" {
			sides[after] = append(sides[after], l.Text)
		}
	}
	short := slices.Clone(lines)
	for i, l := range lines {
		side := before
		if l.Sign == "+" {
			side = after
		}
		short[i].Text = abridge.Among(l.Text, sides, side, abridge.ForStep)
	}
	return short
}

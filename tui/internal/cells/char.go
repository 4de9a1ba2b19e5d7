package cells

import (
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"
)

// next returns the first character of s and the number of cells it takes: 0, 1 or 2.
// ASCII and runs of Chinese characters are the most frequent, and need no tables.
func next(s string) (string, int) {
	if len(s) >= 6 && ideograph(s) && (s[3] < 0x80 || ideograph(s[3:])) {
		return s[:3], 2
	}
	text, w := s[:1], 1
	if s[0] >= 0x80 || len(s) > 1 && s[1] >= 0x80 {
		text, w = ansi.FirstGraphemeCluster(s, ansi.GraphemeWidth)
	}
	if control(text) {
		return text, 1
	}
	return text, min(w, 2)
}

// ideograph reports whether s begins with one of the common Chinese characters, which
// take three bytes.
func ideograph(s string) bool {
	r, _ := utf8.DecodeRuneInString(s)
	return 0x4e00 <= r && r <= 0x9fff
}

// control reports whether text is a C0 or C1 control character or no UTF-8. Such
// a character is drawn as a question mark, so that no text can control the
// terminal.
func control(text string) bool {
	if len(text) == 1 {
		return text[0] < 0x20 || text[0] >= 0x7f
	}
	return text[0] == 0xc2 && text[1] < 0xa0
}

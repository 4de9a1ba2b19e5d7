package lookup

import (
	"regexp"
	"strings"
)

var (
	blockMarkup  = regexp.MustCompile("(?m)^(#|```|\\{\\{).*|^- |^\\|[-:| ]+\\|$")
	tableRow     = regexp.MustCompile(`(?m)^\|.*\|$`)
	link         = regexp.MustCompile(`\[([^\]]*)\]\([^)]*\)`)
	inlineMarkup = regexp.MustCompile("`([^`]*)`|\\*")
)

// Plain removes headings, emphasis, the targets of links and {{templates}} from Markdown.
// A table's row becomes a line with dots between its cells.
func Plain(markdown string) string {
	text := tableRow.ReplaceAllStringFunc(blockMarkup.ReplaceAllString(markdown, ""), func(row string) string {
		return strings.ReplaceAll(strings.Trim(row, "| "), " | ", " · ")
	})
	return inlineMarkup.ReplaceAllString(link.ReplaceAllString(text, "$1"), "$1")
}

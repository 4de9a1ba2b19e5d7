package lookup

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/charmbracelet/x/ansi"
)

// Match is an entry that contains all the words of a query.
type Match struct {
	Entry
	// Excerpt is one line of plain text around the words, at most 76 cells wide.
	Excerpt string
	score   int
}

// word matches a run of Chinese characters, or of other letters and digits.
var word = regexp.MustCompile(`\p{Han}+|[\p{Latin}\p{Greek}\p{Cyrillic}\d]+`)

// Words splits a query into lower-case words. Full-width letters count as plain ones.
func Words(query string) []string {
	return word.FindAllString(strings.Map(func(r rune) rune {
		if '！' <= r && r <= '～' {
			r += '!' - '！'
		}
		return unicode.ToLower(r)
	}, query), -1)
}

// IsChinese reports whether a text contains Chinese characters.
func IsChinese(text string) bool {
	return strings.ContainsFunc(text, func(r rune) bool { return unicode.Is(unicode.Han, r) })
}

// Find returns the entries that contain all words, best first. An English word also matches
// longer ones that begin with it.
func Find(entries []Entry, words []string) []Match {
	var out []Match
	for _, e := range entries {
		text := Plain(e.Text)
		head, body := strings.ToLower(e.ID+" "+e.Title), strings.ToLower(text)
		found := locate(head+"\n"+body, words)
		if found == nil {
			continue
		}
		m := Match{Entry: e, Excerpt: excerpt(text, found)}
		for _, w := range found {
			const titleWeight, mostMentions = 20, 10
			m.score += titleWeight*min(len(positions(head, w)), 1) + min(len(positions(body, w)), mostMentions)
		}
		m.score = m.score * len(words) / len(found) // a split word must not count twice
		out = append(out, m)
	}
	slices.SortStableFunc(out, func(a, b Match) int { return b.score - a.score })
	return out
}

// locate returns the words as the text has them, or nil if one is missing.
func locate(text string, words []string) (found []string) {
	for _, w := range words {
		parts := []string{w}
		if positions(text, w) == nil {
			parts = segment(text, []rune(w))
		}
		if parts == nil {
			return nil
		}
		found = append(found, parts...)
	}
	return found
}

// segment splits Chinese, which is typed without spaces, into the fewest parts of two or more
// characters that the text contains. It returns nil if that is impossible.
func segment(text string, w []rune) []string {
	if !IsChinese(string(w)) {
		return nil
	}
	upTo := map[int][]string{0: {}}
	for from := range w {
		for to := from + 2; upTo[from] != nil && to <= len(w) && strings.Contains(text, string(w[from:to])); to++ {
			if upTo[to] == nil || len(upTo[from])+1 < len(upTo[to]) {
				upTo[to] = append(slices.Clone(upTo[from]), string(w[from:to]))
			}
		}
	}
	return upTo[len(w)]
}

// positions returns where a word occurs in lower-case text, except inside an English word:
// "lease" is not in "release".
func positions(text, w string) (out []int) {
	for at := 0; ; at += len(w) {
		i := strings.Index(text[at:], w)
		if i < 0 {
			return out
		}
		if at += i; at == 0 || text[at-1] < 'a' || text[at-1] > 'z' || IsChinese(w) {
			out = append(out, at)
		}
	}
}

var (
	blockMarkup  = regexp.MustCompile("(?m)^(#|```).*|^- |^\\|[-:| ]+\\|$")
	tableRow     = regexp.MustCompile(`(?m)^\|.*\|$`)
	link         = regexp.MustCompile(`\[([^\]]*)\]\([^)]*\)`)
	inlineMarkup = regexp.MustCompile("`([^`]*)`|\\*")
)

// Plain removes headings, emphasis and the targets of links from Markdown. A table's row
// becomes a line with dots between its cells.
func Plain(markdown string) string {
	text := tableRow.ReplaceAllStringFunc(blockMarkup.ReplaceAllString(markdown, ""), func(row string) string {
		return strings.ReplaceAll(strings.Trim(row, "| "), " | ", " · ")
	})
	return inlineMarkup.ReplaceAllString(link.ReplaceAllString(text, "$1"), "$1")
}

var sentenceEnds = strings.NewReplacer(". ", ".\n", "。", "。\n")

// excerpt returns the first sentence with the most words, cut to one line.
func excerpt(text string, words []string) string {
	const width, lead = 76, 30
	best, most, start := "", -1, 0
	for sentence := range strings.Lines(sentenceEnds.Replace(text)) {
		sentence = strings.TrimSpace(sentence)
		lower, n, first := strings.ToLower(sentence), 0, 0
		for _, w := range slices.Backward(words) {
			if at := positions(lower, w); at != nil {
				n, first = n+1, ansi.StringWidth(lower[:at[0]])
			}
		}
		if n > most && sentence != "" {
			best, most, start = sentence, n, first
		}
	}
	if start > width-lead && ansi.StringWidth(best) > width {
		best = ansi.TruncateLeft(best, start-lead, "")
		best = "…" + strings.TrimLeftFunc(best, func(r rune) bool { return unicode.Is(unicode.Latin, r) })
	}
	return ansi.Truncate(best, width, "…")
}

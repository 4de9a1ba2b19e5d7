package textscreen

import (
	"regexp"
	"strings"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/match"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

func (p *page) Prompt() *screen.Prompt { return &p.search.Prompt }

func (p *page) Remark() string { return p.currentSearch().Remark(p.at) }

func (p *page) Type(msg tea.KeyPressMsg) {
	d := p.document()
	at, notice := p.currentSearch().Take(msg, p.app.Lang, func(query string) match.Hits {
		return startsOf(d.found(query))
	})
	p.app.Notice = notice
	if at >= 0 {
		p.scroll = d.lineAt(p.search.Origin)
		p.goTo(&d, at)
	}
}

func (p *page) beginSearch() {
	d := p.document()
	p.search.Begin(d.startOf(p.scroll))
}

func (p *page) needsHits() i18n.Text { return p.currentSearch().WhyNoHits() }

// currentSearch returns the search with its hits updated for the size and language.
func (p *page) currentSearch() *screen.TextSearch {
	d, s := p.document(), &p.search
	s.Hits = startsOf(d.found(s.Value()))
	return s
}

// found returns the spans that match a query.
func (d *document) found(query string) []span {
	if query == "" {
		return nil
	}
	return d.find(phrasePattern(query))
}

// margin holds the characters that indent list items and quotes.
const margin = " │|"

// lineBreak matches an optional line break.
const lineBreak = `(?:\n[` + margin + `]*)?`

// anyBreak matches optional spaces and line breaks.
const anyBreak = `[\n` + margin + `]*`

// phrasePattern matches text in any case and across line breaks. It ignores spaces next to
// Chinese characters.
func phrasePattern(text string) *regexp.Regexp {
	var b strings.Builder
	b.WriteString("(?i)")
	last, blank := ' ', false
	for _, r := range text {
		if r == ' ' {
			blank = true
			continue
		}
		b.WriteString(between(last, blank, r) + regexp.QuoteMeta(string(r)))
		last, blank = r, false
	}
	if blank && !cells.Wide(last) {
		b.WriteString(`[\n` + margin + `]`)
	}
	return regexp.MustCompile(b.String())
}

// between returns the pattern for the gap between two characters of a query; blank says
// whether the query has a space there.
func between(a rune, blank bool, b rune) string {
	switch {
	case blank && !cells.Wide(a) && !cells.Wide(b):
		return `[\n` + margin + `]+`
	case blank || cells.Wide(a) != cells.Wide(b) && a != ' ':
		return anyBreak
	case a == ' ' || latin(a) && latin(b):
		return ""
	default:
		return lineBreak
	}
}

// latin reports whether r is an ASCII letter or digit. Lines do not break between those.
func latin(r rune) bool { return r < 0x80 && isAlphanumeric(r) }

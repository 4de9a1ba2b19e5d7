package matrix

import (
	"cmp"
	"fmt"
	"path"
	"strconv"
	"strings"

	"github.com/rivo/uniseg"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
)

// Page returns both tables and their explanation as Markdown. link gives the address of
// a run; if it is nil, the page gives the runs' names instead. Linked entries that break are bold.
func Page(lang i18n.Lang, link func(Run) string) string {
	return page{lang: lang, link: link}.String()
}

// Plain returns the same page for a terminal, with aligned columns.
func Plain(lang i18n.Lang) string { return page{lang: lang, plain: true}.String() }

// brief returns the cell's entry in the overview: a letter for each broken property, "ok"
// or "n/a". The page explains these in each language.
func (c Cell) brief() string {
	if c.Tried == 0 {
		return "n/a"
	}
	var out string
	for _, p := range properties {
		if _, broken := c.about(p); broken {
			out += letters[p]
		}
	}
	return cmp.Or(out, "ok")
}

type page struct {
	lang  i18n.Lang
	link  func(Run) string
	plain bool
}

func (p page) String() string {
	parts := []string{"# " + Title.In(p.lang), intro.In(p.lang), legend.In(p.lang), p.overview(), p.faults(), figures.In(p.lang), whyData.In(p.lang)}
	if p.link == nil {
		parts = append(parts, howToPlay.In(p.lang))
	}
	for _, l := range Locks() {
		parts = append(parts, "## "+l.Kind, l.about(p.lang), p.details(l))
	}
	return strings.Join(append(parts, "## "+wrongTitle.In(p.lang), wrongIntro.In(p.lang), p.wrong()), "\n\n") + "\n"
}

func (l Lock) about(lang i18n.Lang) string {
	return strings.TrimSpace(paramsLine.Format(lang, l.Params) + "\n\n" + notes[l.Kind].In(lang))
}

func (p page) linked(label string, r Run, broken bool) string {
	if p.link == nil {
		return label
	}
	if broken {
		label = "**" + label + "**"
	}
	return "[" + label + "](" + p.link(r) + ")"
}

func (p page) overview() string {
	head := []string{lockHead.In(p.lang)}
	for i, f := range columns {
		if p.plain {
			head = append(head, strconv.Itoa(i+1))
		} else {
			head = append(head, f.Column.Label.In(p.lang))
		}
	}
	rows := [][]string{head}
	for _, l := range Locks() {
		row := []string{l.Kind}
		for _, c := range l.Cells {
			entry := c.brief()
			if c.Tried > 0 {
				entry = p.linked(entry, c.Runs[0], entry != "ok")
			}
			row = append(row, entry)
		}
		rows = append(rows, row)
	}
	return p.table(rows)
}

func (p page) faults() string {
	var lines []string
	for i, f := range columns {
		bullet := "-"
		if p.plain {
			bullet = fmt.Sprintf("%2d.", i+1)
		}
		lines = append(lines, bullet+" "+f.Column.Label.In(p.lang)+colon.In(p.lang)+f.Column.About.In(p.lang))
	}
	return strings.Join(lines, "\n")
}

func (p page) details(l Lock) string {
	head := []string{faultHead.In(p.lang)}
	for _, property := range properties {
		head = append(head, propertyHeads[property].In(p.lang))
	}
	if p.link == nil {
		head = append(head, runHead.In(p.lang))
	}
	rows := [][]string{head}
	for i, c := range l.Cells {
		if c.Tried == 0 {
			continue
		}
		row := []string{columns[i].Column.Label.In(p.lang)}
		for _, property := range properties {
			row = append(row, p.answer(l, c, property))
		}
		if p.link == nil {
			row = append(row, path.Join(Prefix, l.Kind, c.Fault))
		}
		rows = append(rows, row)
	}
	return p.table(rows)
}

func (p page) answer(l Lock, c Cell, property Property) string {
	r, broken := c.about(property)
	label := holds.In(p.lang)
	switch {
	case property == Fenced && !l.Tokens:
		return noTokens.In(p.lang)
	case broken && r.Threshold > 0:
		label = breaksFrom.Format(p.lang, r.Threshold)
	case broken && property == Free:
		label = no.In(p.lang)
	case broken:
		label = breaks.In(p.lang)
	case property == Free && c.TakeOver > 0:
		label = within.Format(p.lang, c.TakeOver)
	case property == Free:
		label = yes.In(p.lang)
	}
	return p.linked(label, r, broken)
}

func (p page) wrong() string {
	rows := [][]string{{lockHead.In(p.lang), brokenHead.In(p.lang), storyHead.In(p.lang)}}
	var list []string
	for _, r := range WrongKinds() {
		rows = append(rows, []string{p.linked(r.Kind, r, false), r.Invariant, r.Sentence.In(p.lang)})
		list = append(list, fmt.Sprintf("%s (%s)\n  %s", r.Kind, r.Invariant, r.Sentence.In(p.lang)))
	}
	if p.plain {
		return strings.Join(list, "\n")
	}
	return p.table(rows)
}

// table renders rows, of which the first is the head.
func (p page) table(rows [][]string) string {
	if p.plain {
		return aligned(rows)
	}
	var lines []string
	for i, row := range rows {
		if lines = append(lines, "| "+strings.Join(row, " | ")+" |"); i == 0 {
			lines = append(lines, strings.Repeat("|---", len(row))+"|")
		}
	}
	return strings.Join(lines, "\n")
}

// aligned pads columns by their width on a terminal, which text/tabwriter does not know.
func aligned(rows [][]string) string {
	lines := make([]string, len(rows))
	start := 0
	for column := range rows[0] {
		next := 0
		for i, row := range rows {
			lines[i] += strings.Repeat(" ", start-uniseg.StringWidth(lines[i])) + row[column]
			next = max(next, uniseg.StringWidth(lines[i])+2)
		}
		start = next
	}
	return strings.Join(lines, "\n")
}

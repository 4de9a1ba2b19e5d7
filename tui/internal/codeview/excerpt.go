package codeview

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/listing"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// Excerpt returns the rows of a sheet's block or of a patch, wrapped to width cells.
// The lines of a patch follow their signs.
func Excerpt(code []catalog.CodeLine, width int) (rows []cells.Line) {
	const gutter = 2
	signed := slices.ContainsFunc(code, func(l catalog.CodeLine) bool { return l.Sign != "" })
	for _, l := range code {
		line, sign := listing.Colour(l.Text), cells.Blank(gutter)
		if !signed {
			rows = append(rows, wrap(line, width)...)
			continue
		}
		switch l.Sign {
		case "-":
			sign = cells.Span{Text: "- ", Look: looks.Bad | cells.Bold}
			line = listing.Line{{Class: listing.Comment, Text: l.Text}} // faint, so that the new lines stand out
		case "+":
			sign = cells.Span{Text: "+ ", Look: looks.Good | cells.Bold}
		}
		rows = append(rows, cells.Indent(wrap(line, width-gutter), sign, cells.Blank(gutter))...)
	}
	return rows
}

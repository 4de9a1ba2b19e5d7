package listing

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/model/timeline"
)

// Difference holds the lines in which two variants differ. Both sides have the same number of
// hunks, and hunks with the same index correspond. The one that matters most comes first.
type Difference struct {
	A Excerpt `json:"a"`
	B Excerpt `json:"b"`
}

// Excerpt is one variant's part of a difference.
type Excerpt struct {
	Name  string `json:"name"` // of the file, like [File.Name]
	Hunks []Hunk `json:"hunks"`
}

// Hunk is a piece of a file, without the indent that its lines share.
type Hunk []Row

// Row is a line of a hunk.
type Row struct {
	Number  int  `json:"n"`
	Changed bool `json:"changed,omitempty"` // otherwise the line is context
	Line    Line `json:"line"`
}

// Compare returns the lines in which two variants differ, or nil if their code does not. For a
// wrong copy and its textbook lock these are the edits of the mistake. For other locks they are
// the statements or scripts that run at the first difference of the runs, if one replaces the other.
func Compare(a, b *Listing) *Difference {
	if a == nil || b == nil {
		return nil
	}
	stepA, stepB, differ := timeline.FirstDifference(a.tl, b.tl)
	switch {
	case a.isCopyOf(b):
		return compareEdits(a, b, a.running(stepA), b.running(stepB))
	case b.isCopyOf(a):
		if d := compareEdits(b, a, b.running(stepB), a.running(stepA)); d != nil {
			return &Difference{d.B, d.A}
		}
	case differ:
		return compareRequests(a, b, stepA, stepB)
	}
	return nil
}

// code returns the code of a range, without comments, indents and empty lines.
func (f *File) code(r Range) (code []string) {
	for n := r.First; n <= r.Last; n++ {
		if f.has(n) && f.Lines[n-1].isCode() {
			code = append(code, f.Lines[n-1].code())
		}
	}
	return code
}

// hunk returns the lines of shown that are not empty, and marks those in changed.
func (f *File) hunk(shown, changed Range) Hunk {
	h, indent := Hunk{}, -1
	for n := shown.First; n <= shown.Last; n++ {
		if !f.has(n) {
			continue
		}
		h = append(h, Row{n, changed.Has(n), slices.Clone(f.Lines[n-1])})
		first := f.Lines[n-1][0].Text
		if own := len(first) - len(strings.TrimLeft(first, " ")); indent < 0 || own < indent {
			indent = own
		}
	}
	for i, row := range h {
		if row.Line[0].Text = row.Line[0].Text[indent:]; row.Line[0].Text == "" {
			h[i].Line = row.Line[1:]
		}
	}
	return h
}

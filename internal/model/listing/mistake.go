package listing

import (
	"cmp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// isCopyOf reports whether l runs a wrong copy of the textbook lock that other runs.
func (l *Listing) isCopyOf(other *Listing) bool {
	return l.mistake != nil && l.files[l.mistake.Wrong] != nil && other.files[l.mistake.Right] != nil
}

// nearFirst returns a copy of a wrong file that is near the first edit of more than a comment, or nil.
func (f *File) nearFirst(edits []catalog.Edit) *File {
	for _, e := range edits {
		for line := e.Wrong.First; line < e.Wrong.First+max(e.Wrong.Count, 1); line++ {
			if f.has(line) && f.Lines[line-1].isCode() {
				f.use(line)
				near := *f
				near.Near = line
				return &near
			}
		}
	}
	return nil
}

// edit is an edit of a mistake, with the evidence that it matters.
type edit struct {
	wrong, right Range
	parts        bool // the runs first differ in it
	runs         bool // it sends a request in one of the runs
	size         int  // bytes of code
}

// compareEdits returns the edits of a wrong copy as side A, and the right lines as side B.
// The runs first differ at the two given lines.
func compareEdits(wrong, right *Listing, partsWrong, partsRight trace.Source) *Difference {
	fw, fr := wrong.files[wrong.mistake.Wrong], right.files[wrong.mistake.Right]
	var edits []edit
	for _, e := range wrong.mistake.Edits {
		w, r := fw.withoutSetUp(rangeOf(e.Wrong)), fr.withoutSetUp(rangeOf(e.Right))
		size := len(strings.Join(append(fw.code(w), fr.code(r)...), ""))
		if size == 0 || fr.dropsDeclaration(r) {
			continue
		}
		edits = append(edits, edit{
			wrong: w, right: r, size: size,
			parts: fw.touches(w, partsWrong) || fr.touches(r, partsRight),
			runs:  wrong.executes(fw, w) || right.executes(fr, r),
		})
	}
	if len(edits) == 0 {
		return nil
	}
	slices.SortStableFunc(edits, func(a, b edit) int {
		return cmp.Or(trueFirst(a.parts, b.parts), trueFirst(a.runs, b.runs), b.size-a.size)
	})
	d := &Difference{Excerpt{Name: fw.Name}, Excerpt{Name: fr.Name}}
	for i, e := range edits {
		if i == 0 || e.runs { // the others only keep the copy compiling
			d.A.Hunks = append(d.A.Hunks, fw.hunk(fw.context(e.wrong), e.wrong))
			d.B.Hunks = append(d.B.Hunks, fr.hunk(fr.context(e.right), e.right))
		}
	}
	return d
}

func trueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	default:
		return 1
	}
}

func rangeOf(l catalog.Lines) Range { return Range{l.First, l.First + l.Count - 1} }

// withoutSetUp drops a first line that the second undoes with defer, such as a time limit.
func (f *File) withoutSetUp(r Range) Range {
	if r.Last-r.First >= 2 && f.firstWord(r.First+1) == "defer" {
		r.First += 2
	}
	return r
}

func (f *File) firstWord(line int) (word string) {
	if f.has(line) {
		word, _, _ = strings.Cut(f.Lines[line-1].code(), " ")
	}
	return word
}

// dropsDeclaration reports whether r contains a whole declaration.
func (f *File) dropsDeclaration(r Range) bool {
	return slices.ContainsFunc(f.Folds, func(fold Fold) bool { return r.Has(fold.First) && r.Has(fold.Last) })
}

// touches reports whether r overlaps the statement at a line.
func (f *File) touches(r Range, at trace.Source) bool {
	s := f.Statement(at.Line)
	return at.File == f.Path && max(s.First, r.First) <= min(s.Last, r.Last)
}

func (l *Listing) executes(f *File, r Range) bool {
	for at := range l.near {
		if f.touches(r, at) {
			return true
		}
	}
	return false
}

// context widens an edit to whole statements, and by a line at each end within its function.
// It leaves out a deferred call, and the signature, whose receiver a wrong copy renames.
func (f *File) context(r Range) Range {
	shown := Range{f.Statement(r.First - 1).First, f.Statement(r.Last + 1).Last}
	if word := f.firstWord(r.First - 1); word == "func" || word == "defer" {
		shown.First = r.First
	}
	if f.has(shown.Last) && f.Lines[shown.Last-1].Text() == "}" {
		shown.Last--
	}
	return shown
}

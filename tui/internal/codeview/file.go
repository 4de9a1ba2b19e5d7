// Package codeview draws code: a lock's file with its running line, and the lines in which two
// variants differ. Signs in the margin carry the meaning; colours only repeat it.
package codeview

import (
	"fmt"
	"strconv"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/listing"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/uitext"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

var (
	noCode    = i18n.New("This run has no lock code to show.", "这个场景没有可显示的锁代码。")
	wrong     = i18n.New("wrong", "错误版本")
	moreLines = i18n.New("%d more", "还有 %d 行")
)

// bandedLines is the length up to which a running statement is highlighted as a whole.
const bandedLines = 8

// courseWidth is the longest line of the course's code, in cells. Line numbers give way if only they
// would make it wrap.
const courseWidth = 76

// File returns a heading and the lines of a file, at most width by height cells. It marks the
// statement at line, unless line is 0, and folds the file to fit. A height of 0 means all of it.
// For a nil file it says that there is no code.
func File(t *looks.Theme, lang i18n.Lang, f *listing.File, line, width, height int) []cells.Line {
	if f == nil {
		return crop(cells.Wrap(cells.Line{{Text: noCode.In(lang), Look: looks.Dim}}, width), height)
	}
	v := fileView{t: t, file: f, width: width, digits: len(strconv.Itoa(len(f.Lines)))}
	if v.codeWidth() < courseWidth && width-2 >= courseWidth {
		v.digits = 0
	}
	focus := f.Statement(max(f.Near, 1))
	if line > 0 {
		focus = f.Statement(line)
		v.line, v.running = line, focus
	}
	var notes []string
	look := looks.Dim
	switch {
	case f.CopyOf != "":
		notes, look = []string{fmt.Sprintf(uitext.WrongCopy.In(lang), f.CopyOf), wrong.In(lang)}, looks.Bad
	case f.PartOf != "":
		notes = []string{fmt.Sprintf(uitext.ReducedCopy.In(lang), f.PartOf)}
	}
	out := []cells.Line{heading(t, cells.Span{Text: f.Name, Look: looks.Title}, notes, look, width)}
	if height == 1 {
		return out
	}
	for _, r := range arrange(f, focus, max(height-1, 0), v.rows) {
		out = append(out, v.draw(r)...)
	}
	return crop(out, height)
}

func crop(lines []cells.Line, height int) []cells.Line {
	if height > 0 && len(lines) > height {
		return lines[:height]
	}
	return lines
}

// heading returns a name, a rule, and the first of the notes that fits.
func heading(t *looks.Theme, name cells.Span, notes []string, look cells.Look, width int) cells.Line {
	name.Text = cells.FitMiddle(name.Text, width, t.Sign.Ellipsis)
	room := width - cells.Width(name.Text)
	for _, note := range notes {
		if n := room - cells.Width(note) - 2; n >= 1 {
			return cells.Line{name, cells.Blank(1), rule(t, n), cells.Blank(1), {Text: note, Look: look}}
		}
	}
	return cells.Line{name, cells.Blank(min(room, 1)), rule(t, room-1)}
}

// fileView draws the lines of a file at one width.
type fileView struct {
	t             *looks.Theme
	file          *listing.File
	width, digits int
	line          int
	running       listing.Range // empty if nothing runs
}

// codeWidth is what the margin leaves: a sign, and the number if there is room for it.
func (v *fileView) codeWidth() int { return v.width - 1 - v.numberWidth() }

func (v *fileView) numberWidth() int {
	if v.digits == 0 {
		return 1
	}
	return v.digits + 2
}

func (v *fileView) rows(number int) int { return countRows(v.file.Lines[number-1], v.codeWidth()) }

func (v *fileView) draw(it item) []cells.Line {
	if it.fold != nil {
		title := cells.Fit(it.fold.Title+" "+v.t.Sign.Ellipsis, v.codeWidth(), v.t.Sign.Ellipsis)
		return []cells.Line{v.fit(cells.Line{v.number(it.number, looks.Ghost), {Text: title, Look: looks.Dim}}, " ")}
	}
	code := v.file.Lines[it.number-1]
	if len(code) == 0 {
		return []cells.Line{nil}
	}
	runs := v.running.Has(it.number)
	rows := wrap(code, v.codeWidth())
	for i, row := range rows {
		sign, number := " ", v.number(it.number, looks.Ghost)
		if runs {
			sign, number.Look = v.t.Sign.Column, looks.Accent
		}
		if i > 0 {
			number = cells.Blank(v.numberWidth())
		} else if it.number == v.line {
			sign = v.t.Sign.Executing
		}
		rows[i] = v.fit(append(cells.Line{number}, row...), sign)
		if runs && (it.number == v.line || v.running.Last-v.running.First < bandedLines) {
			rows[i] = highlight(v.t, rows[i], looks.SelectedBand, v.width)
		}
	}
	return rows
}

func (v *fileView) number(n int, look cells.Look) cells.Span {
	if v.digits == 0 {
		return cells.Blank(1)
	}
	text := strconv.Itoa(n)
	return cells.Span{Text: cells.Blank(v.digits+1-len(text)).Text + text + " ", Look: look}
}

// fit puts a sign before a row. It cuts the row only at a width that leaves no room for code.
func (v *fileView) fit(row cells.Line, sign string) cells.Line {
	row = append(cells.Line{{Text: sign, Look: looks.Accent}}, row...)
	if v.codeWidth() < minCodeWidth {
		return row.Fit(v.width, "")
	}
	return row
}

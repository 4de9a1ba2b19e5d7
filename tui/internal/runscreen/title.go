package runscreen

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

var (
	textNth      = i18n.New(" %d of %d", " %d/%d")
	textOutdated = i18n.New("old run: %s", "旧结果：%s")
)

// tab is a variant's name in the title.
type tab struct {
	variant string
	line    cells.Line
}

// drawTitle draws the lesson's number and title, and its variants as tabs. If they do not all
// fit, or would tell an audience what is to come, only the shown one has a tab. The error of a
// user's file replaces the title.
func (f *Frame) drawTitle(a cells.Area) {
	v := f.view
	left := v.numberLine()
	if f.heading != nil {
		if left.Width()+f.heading.Width() >= v.Width-2*margin {
			left = nil
		}
		left = append(left, f.heading...)
	} else {
		left = append(left, cells.Span{Text: v.Lesson.Title, Look: looks.Title})
	}
	if v.Outdated != nil {
		first, _, _ := strings.Cut(v.Outdated.Error(), "\n")
		left = cells.Line{{Text: v.Sign.No + " " + v.tr(textOutdated, first), Look: looks.Bad | cells.Bold}}
	}
	room := v.Width - 2*margin
	tabs := v.tabs()
	switch fit := widthOf(tabs) < room-left.Width(); {
	case !fit && (v.endsLesson() || v.showsPanel() || v.Outdated != nil):
		tabs = nil
	case v.Shown.Own && v.Outdated == nil:
		tabs = v.ownTabs(room - left.Width() - 1)
		if tabs == nil { // the change matters more than the title
			left = cells.Line{{Text: v.Number, Look: looks.Dim}}
			tabs = v.ownTabs(room - left.Width() - 1)
		}
		if tabs == nil {
			tabs = v.onlyTab(room - left.Width() - 1)
		}
	case !fit && v.DuelRun != nil: // the name of the lock under attack matters more than the title
		left = cells.Line{{Text: v.Number, Look: looks.Dim}}
		tabs = v.onlyTab(room - left.Width() - 1)
	case !fit, v.Presenting && !v.endsLesson():
		tabs = v.onlyTab(max(room/2, room-left.Width()-2))
	}
	x := margin + room - widthOf(tabs)
	a.PutLine(margin, 0, left.Fit(x-margin-1, v.Sign.Ellipsis))
	for _, t := range tabs {
		f.aim(cells.NewRect(x, 0, t.line.Width(), 1), func(int, int) Target { return Target{Variant: t.variant} })
		x = a.PutLine(x, 0, t.line)
	}
}

// numberLine returns the lesson's number with a gap after it, or nil.
func (v *View) numberLine() cells.Line {
	if v.Number == "" {
		return nil
	}
	return cells.Line{{Text: v.Number + "  ", Look: looks.Dim}}
}

func widthOf(tabs []tab) int {
	width := 0
	for _, t := range tabs {
		width += t.line.Width()
	}
	return width
}

// tabs returns a tab for each variant of the route, and for a shown one that is off it.
func (v *View) tabs() (tabs []tab) {
	all := v.MainVariants
	if v.onRoute(v.Shown.Name) < 0 {
		all = append(slices.Clone(all), v.Shown)
	}
	for _, variant := range all {
		if variant.Name != "" {
			tabs = append(tabs, tab{variant.Name, append(cells.Line{cells.Blank(1)}, v.tabLine(variant, v.Width)...)})
		}
	}
	return tabs
}

// ownTabs returns the tab of a change, after that of its origin if both fit. It returns nil rather than cut a name.
func (v *View) ownTabs(room int) []tab {
	origin := Variant{Variant: v.Shown.Origin, Hidden: true}
	tabs := []tab{
		{origin.Name, append(v.tabLine(origin, v.Width), cells.Span{Text: "+ ", Look: looks.Dim})},
		{v.Shown.Name, v.tabLine(v.Shown, v.Width)},
	}
	for ; len(tabs) > 0; tabs = tabs[1:] {
		if widthOf(tabs) <= room {
			return tabs
		}
	}
	return nil
}

func (v *View) onlyTab(room int) []tab {
	if v.Shown.Name == "" {
		return nil
	}
	var nth cells.Line
	if i := v.onRoute(v.Shown.Name); i >= 0 && len(v.MainVariants) > 1 {
		nth = cells.Line{{Text: v.tr(textNth, i+1, len(v.MainVariants)), Look: looks.Dim}}
	}
	return []tab{{v.Shown.Name, slices.Concat(v.tabLine(v.Shown, room-nth.Width()), nth)}}
}

// tabLine returns a variant's sign and name. The shown one lies on a band, or else in brackets.
func (v *View) tabLine(variant Variant, room int) cells.Line {
	left, right, look, band := " ", " ", looks.Dim, cells.Look(0)
	switch {
	case variant.Name != v.Shown.Name || v.endsLesson():
	case v.Banded():
		look, band = looks.Title, looks.SelectedBand
	default:
		left, right, look = "[", "]", looks.Title
	}
	sign, signLook := v.signOf(variant)
	return cells.Line{
		{Text: left, Look: band}, {Text: sign, Look: signLook | band},
		{Text: v.nameOf(variant, room-2-cells.Width(sign)), Look: look | band}, {Text: right, Look: band},
	}
}

// signOf returns a variant's sign with a space after it, or nothing while its verdict is hidden.
func (v *View) signOf(variant Variant) (string, cells.Look) {
	switch {
	case variant.Own:
		return v.Sign.Own + " ", looks.Yours
	case variant.Hidden || v.Question != nil && variant.Name == v.Shown.Name:
		return "", looks.Title
	}
	sign, look := v.Verdict(variant.Verdict)
	return sign + " ", look
}

// nameOf fits a variant's name. It spells out an unexpected or unknown verdict if there is room.
func (v *View) nameOf(variant Variant, room int) string {
	if variant.Own { // it begins with what matters
		return v.Fit(variant.Name, room)
	}
	if !variant.Hidden && (variant.Verdict == catalog.Unexpected || variant.Verdict == catalog.Unjudged) {
		if text := v.tr(looks.VerdictTexts[variant.Verdict], variant.label()); cells.Width(text) <= room {
			return text
		}
	}
	return cells.FitMiddle(variant.label(), room, v.Sign.Ellipsis)
}

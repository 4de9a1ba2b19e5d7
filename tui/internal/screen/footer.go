package screen

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// Distances in the footer, in cells.
const (
	footerMargin = 2
	hintGap      = 3
)

var textPromptFull = i18n.New("at most %d characters", "最多 %d 个字符")

// remarkOf returns an editor's remark. It starts with the prompt's limit once that is reached.
func (a *App) remarkOf(e Editor) string {
	if !e.Prompt().full() {
		return e.Remark()
	}
	limit := textPromptFull.With(e.Prompt().limit())
	return i18n.Join(i18n.Same(a.Theme.Sign.Separator), limit, i18n.Same(e.Remark())).In(a.Lang)
}

// drawFooter draws the active prompt, or else a notice, a status or the hints.
func (a *App) drawFooter(area cells.Area) {
	if e := a.editing(); e != nil {
		e.Prompt().draw(area, a.remarkOf(e))
		return
	}
	message := a.Notice
	if w, ok := a.Base().(Worker); ok && message == "" {
		message = w.Status()
	}
	if message != "" {
		area.Put(footerMargin, 0, a.Theme.Fit(message, area.Width()-footerMargin), looks.Doubtful)
		return
	}
	a.drawHints(area)
}

// placedHint is a hint with its first column in the footer.
type placedHint struct {
	Hint
	x    int
	line cells.Line
}

func (a *App) drawHints(area cells.Area) {
	if a.Count > 0 {
		area.Put(footerMargin, 0, strconv.Itoa(a.Count), cells.Reverse)
	}
	for _, h := range a.placeHints(area.Width()) {
		area.PutLine(h.x, 0, h.line)
	}
}

// HintedKeyAt returns the name of the key whose hint covers a cell of the screen, or "".
func (a *App) HintedKeyAt(x, y int) string {
	for _, h := range a.placeHints(a.Width) {
		if y == a.Height-1 && h.x <= x && x < h.x+h.line.Width() {
			return h.Keys[0]
		}
	}
	return ""
}

// placeHints places the hints by rank, until one does not fit.
func (a *App) placeHints(width int) (placed []placedHint) {
	hints := a.hints()
	x, end := footerMargin, width-footerMargin
	if len(hints) > 0 && hints[0].Rank == Pinned {
		line := a.HintLine(hints[0].Text, hints[0].Keys...)
		end -= line.Width()
		placed = append(placed, placedHint{hints[0], end, line})
		hints, end = hints[1:], end-hintGap
	}
	if a.Count > 0 {
		x += len(strconv.Itoa(a.Count)) + hintGap
	}
	for _, h := range hints {
		line := a.HintLine(h.Text, h.Keys...)
		if x+line.Width() > end {
			break
		}
		placed = append(placed, placedHint{h, x, line})
		x += line.Width() + hintGap
	}
	return placed
}

// hints returns the top screen's hints that apply, by rank and with Keys filled in.
func (a *App) hints() []Hint {
	var hints []Hint
	for _, k := range a.Top().Keys() {
		for _, h := range k.Hints {
			if h.Rank == 0 || !k.WhyOff().IsZero() || h.When != nil && !h.When() {
				continue
			}
			if h.Keys == nil {
				h.Keys = k.Names[:1]
			}
			hints = append(hints, h)
		}
	}
	slices.SortStableFunc(hints, func(a, b Hint) int { return cmp.Compare(a.Rank, b.Rank) })
	return hints
}

// HintLine renders a hint as the footer shows it.
func (a *App) HintLine(text i18n.Text, keys ...string) cells.Line {
	labels := a.KeyLabels(keys)
	if labels == "left right" { // their names in ASCII
		labels = "<- ->"
	}
	return cells.Line{{Text: labels, Look: looks.Title}, {Text: " " + text.In(a.Lang), Look: looks.Dim}}
}

// KeyLabels joins the labels of keys with spaces.
func (a *App) KeyLabels(keys []string) string {
	return strings.Join(slicex.Map(keys, a.Theme.KeyName), " ")
}

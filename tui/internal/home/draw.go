package home

import (
	"fmt"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/board"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

const name = " lockstep "

var taglines = []i18n.Text{
	i18n.New("Distributed locks, taken apart by running them.", "把代码跑起来，一步步看懂分布式锁。"),
	i18n.New("Distributed locks, taken apart.", "一步步看懂分布式锁。"),
}

// Draw implements [screen.Screen].
func (s *Screen) Draw(area cells.Area) {
	lay := s.layout()
	s.drawHeader(lay.header.Of(area))
	s.drawHeading(lay.heading.Of(area), lay.lessons)
	for i := range s.lessons {
		lay.acts[i].Of(area).Put(3, 0, s.lessons[i].Act, looks.Store)
		s.drawLesson(lay.lessons[i].Of(area), i)
	}
	s.drawBoard(lay.lessons[len(s.lessons)].Of(area))
	if lay.card.H > 0 {
		s.drawCard(lay.card.Of(area))
	}
	lay.more.Of(area).Put(1, 0, i18n.New("More", "更多").In(s.app.Lang), looks.Title)
	for i, r := range lay.menu {
		s.drawItem(r.Of(area), i, lay.more.H > 0)
	}
}

// drawHeader draws the logo: the line of a lock, which rises while the name holds it.
func (s *Screen) drawHeader(area cells.Area) {
	x, y := 1, area.Height()-1
	if y == 0 {
		x = area.Put(0, 0, name, looks.Accent|cells.Bold)
	} else {
		top, left, right := "┏"+strings.Repeat("━", len(name))+"┓", "━━┛", "┗━━"
		if s.app.Theme.ASCII {
			top, left, right = "+"+strings.Repeat("=", len(name))+"+", "==+", "+=="
		}
		area.Put(x+2, 0, top, looks.Store)
		x = area.PutLine(x, 1, cells.Line{
			{Text: left, Look: looks.Store},
			{Text: name, Look: looks.Title},
			{Text: right, Look: looks.Store},
		})
	}
	hint := languageHint(s.app)
	end := area.Width() - 1 - hint.Width()
	area.PutLine(end, y, hint)
	for _, tagline := range taglines {
		if text := tagline.In(s.app.Lang); x+2+cells.Width(text)+2 <= end {
			area.Put(x+2, y, text, looks.Plain)
			return
		}
	}
}

// languageHint returns the hint for the key that switches the language, or nil without that key.
func languageHint(app *screen.App) cells.Line {
	if k := app.GlobalKey("L"); k != nil && len(k.Hints) > 0 {
		return app.HintLine(k.Hints[0].Text, "L")
	}
	return nil
}

// drawHeading says how far the learner is, and whether lessons are out of view.
func (s *Screen) drawHeading(row cells.Area, lessons []cells.Rect) {
	theme, lang := s.app.Theme, s.app.Lang
	x := row.Put(1, 0, i18n.New("The course", "入门课程").In(lang), looks.Title) + 1
	if lessons[0].H == 0 {
		x = row.Put(x, 0, theme.Sign.Up, looks.Accent)
	}
	if lessons[len(lessons)-1].H == 0 {
		x = row.Put(x, 0, theme.Sign.More, looks.Accent)
	}
	done, left := 0, 0
	for i := range s.lessons {
		if s.app.Progress.Lesson(s.lessons[i].ID).Done {
			done++
		} else {
			left += s.minutes[i]
		}
	}
	count, time := i18n.Sprintf("%d of %d", "已学 %d/%d", done, len(s.lessons)), i18n.New("%d min left", "还需 %d 分钟")
	if done == 0 {
		count, time = i18n.Sprintf("%d lessons", "共 %d 课", len(s.lessons)), i18n.New("%d min", "约 %d 分钟")
	}
	texts := []string{count.In(lang) + theme.Sign.Separator + time.Format(lang, left), count.In(lang)}
	if left == 0 {
		texts = texts[1:]
	}
	row.PutRight(0, theme.Choose(row.Width()-x-2, texts...), looks.Dim)
}

func (s *Screen) drawLesson(row cells.Area, i int) {
	done := s.app.Progress.Lesson(s.lessons[i].ID).Done
	look, faint := s.app.DrawEntry(row, i == s.chosen, done)
	if done && i != s.chosen {
		look = looks.Dim
	}
	x, end := row.Put(3, 0, fmt.Sprintf("%2d ", i+1), faint), row.Width()-1
	if s.minutes[i] > 0 && row.Width() >= minutesWidth {
		end = row.PutRight(0, i18n.New("%d min", "%d 分钟").Format(s.app.Lang, s.minutes[i]), faint) - 1
	}
	row.Put(x, 0, s.app.Theme.Fit(s.lessons[i].Title, end-x), look)
}

func (s *Screen) drawBoard(row cells.Area) {
	look, _ := s.app.DrawEntry(row, s.chosen == len(s.lessons), false)
	row.Put(6, 0, board.Title(s.app).In(s.app.Lang), look)
}

// noteColumn is where the note of a menu item begins.
const noteColumn = 20

func (s *Screen) drawItem(row cells.Area, i int, withNote bool) {
	d, on := &s.menu[i], func(look cells.Look) cells.Look { return look }
	look := looks.Plain
	if s.firstItem()+i == s.chosen { // the key takes the place of the sign, which moves aside
		on, look = s.app.DrawChoice(row), cells.Bold
		row.Put(0, 0, s.app.Theme.Sign.Selected, on(looks.Accent))
	}
	row.Put(1, 0, d.key, on(looks.Accent|cells.Bold))
	end := row.Put(3, 0, s.itemName(i), on(look))
	if withNote {
		row.Put(noteColumn, 0, d.note.In(s.app.Lang), on(looks.Dim))
	} else if d.wide {
		row.Put(end+2, 0, d.note.In(s.app.Lang), on(looks.Store))
	}
}

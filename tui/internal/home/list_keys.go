package home

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/launcher"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// Keys implements [screen.Screen].
func (l *List) Keys() []screen.Key { return l.keys }

func (l *List) declareKeys() []screen.Key {
	first := func() bool { return l.app.IsFirst(l) }
	open := screen.OpenKey(txt.HelpOpen, l.open)
	open.Off = screen.OffIf(func() bool { return l.index() < 0 }, i18n.New("no lesson is chosen", "没有选中的课"))
	return slices.Concat(
		[]screen.Key{
			open,
			{
				Names: []string{"/"}, Help: i18n.New("search lessons and answers", "搜索课程、术语和面试题"),
				Do:    func() { l.filter.Active = true },
				Hints: []screen.Hint{{Rank: 30, Text: txt.HintSearch}},
			},
			{
				Names: []string{"esc"}, Help: i18n.New("end the search, or else go back", "结束搜索；没有搜索时返回"),
				Do:  l.escape,
				Off: screen.OffIf(func() bool { return l.filter.Value() == "" && first() }, i18n.New("no filter is set", "未设筛选")),
			},
			{
				Names: []string{"tab", "]"}, Help: i18n.New("next chapter", "下一章"),
				Do:    func() { l.moveChapter(1) },
				Hints: []screen.Hint{{Rank: 40, Text: i18n.New("chapter", "章")}},
			},
			{
				Names: []string{"shift+tab", "["}, Help: i18n.New("previous chapter", "上一章"),
				Do: func() { l.moveChapter(-1) },
			},
		},
		screen.LineKeys(txt.HintChoose, l.move),
		screen.PageKeys(l.pageRows, l.move),
		[]screen.Key{
			{
				Names: []string{"q"}, Help: i18n.New("back; on the first screen, quit", "返回；在第一屏则退出"),
				Do: l.leave,
				Hints: []screen.Hint{
					{Rank: 70, Text: i18n.New("quit", "退出"), When: first},
					{Rank: 70, Text: txt.HintBack, When: func() bool { return !first() }},
				},
			},
		},
		launcher.BrowserKeys(l.app, l.lessonID),
		l.app.GlobalKeys(map[string]int{"W": 90, "K": 100}),
	)
}

func (l *List) leave() {
	if l.app.IsFirst(l) {
		l.app.Quit()
		return
	}
	l.app.Pop()
}

// escape clears the filter. Without one, or if the list was opened to search, it goes back.
func (l *List) escape() {
	if l.searching || l.filter.Value() == "" && !l.filter.Active {
		l.app.Pop()
	}
	l.filter = emptyFilter
	l.apply()
}

// Prompt implements [screen.Editor].
func (l *List) Prompt() *screen.Prompt { return &l.filter }

// Remark implements [screen.Editor].
func (l *List) Remark() string {
	return i18n.New("found: %d", "找到 %d 条").Format(l.app.Lang, l.count())
}

// Type edits the filter and chooses the best match. The arrows still move the choice, and enter opens it.
func (l *List) Type(msg tea.KeyPressMsg) {
	best := false
	switch msg.Code {
	case tea.KeyEnter:
		l.filter.Active = false
		if l.filter.Value() != "" && l.index() >= 0 {
			l.open()
		}
	case tea.KeyEsc:
		l.escape()
	case tea.KeyUp:
		l.move(-1)
	case tea.KeyDown:
		l.move(1)
	default:
		before := l.filter.Value()
		l.filter.Edit(msg)
		best = l.filter.Value() != "" && l.filter.Value() != before
	}
	l.apply()
	if best {
		l.move(-len(l.entries))
	}
}

// Mouse moves the choice with the wheel or a click. A click on a fold or on the chosen lesson opens it.
func (l *List) Mouse(x, y, wheel int) {
	if wheel != 0 {
		l.move(wheel)
		return
	}
	r := l.layout().list
	i := l.firstEntry(r.H) + y - r.Y
	if !r.Contains(x, y) || i >= len(l.entries) || l.entries[i].id() == "" {
		return
	}
	e, before := &l.entries[i], l.chosen
	l.chosen = e.id()
	if l.chosen == before || e.fold != nil {
		l.open()
	}
}

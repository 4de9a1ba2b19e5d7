package player

import (
	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/uitext"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// viewKeys choose what the screen shows of the run.
func (p *Player) viewKeys() []screen.Key {
	showsCode := func() bool { return p.display.Settings().Code != runscreen.NoCode }
	return []screen.Key{
		{
			Names: []string{"d"}, Help: i18n.New("the messages one by one, or the picture", "逐条看消息，或回到图"),
			First: i18n.New("the messages, one by one; again: the picture", "逐条看消息；再按回到图"),
			Do: func() {
				p.mover.UncoverRun()
				p.display.ToggleMessages()
			},
			Off: p.needsPicture,
			Hints: []screen.Hint{
				{
					Rank: 55,
					Text: i18n.New("messages", "消息图"),
					When: func() bool { return !p.display.RunView().ShowsMessages() },
				},
				{
					Rank: 55,
					Text: i18n.New("picture", "全景图"),
					When: func() bool { return p.display.Settings().Messages && p.display.RunView().HasFigure() },
				},
			},
		},
		{
			Names: []string{"s"}, Help: i18n.New("the changed lines, then the lock's source", "先看改动的代码，再看锁的源码"),
			Do: p.display.NextCode, Off: p.needsPicture,
			Hints: []screen.Hint{
				{
					Rank: 20,
					Text: uitext.Code,
					When: func() bool { return !showsCode() && p.display.RunView().AtDifference() },
				},
				{Rank: 92, Text: uitext.Code, When: func() bool {
					return p.hasWideFooter() && !showsCode() && p.cursor.Run().HasCode() && !p.display.RunView().AtDifference()
				}},
				{Rank: 70, Text: uitext.Code, When: func() bool {
					return p.prefersCodeHint() && !showsCode() && !p.display.RunView().AtDifference()
				}},
				{
					Rank: 20,
					Text: i18n.New("whole file", "整个文件"),
					When: func() bool { return p.display.Settings().Code == runscreen.CodeDifference },
				},
				{
					Rank: 20,
					Text: uitext.Close,
					When: func() bool { return p.display.Settings().Code == runscreen.CodeFile },
				},
			},
		},
		{
			Names: []string{"tab"}, Help: i18n.New("store, rules, counters, story", "依次查看存储、规则、计数、讲解"),
			Do: func() { p.display.NextPane(1) }, Off: p.needsPicture,
			Hints: []screen.Hint{{Rank: 20, Text: i18n.New("next pane", "下一个窗格"), When: p.display.ShowsPane}},
		},
		{
			Names: []string{"shift+tab"}, Help: i18n.New("previous pane", "上一个窗格"),
			Do: func() { p.display.NextPane(-1) }, Off: p.needsPicture,
		},
		{
			Names: []string{"z"}, Help: i18n.New("enlarge the panes or shrink them", "放大或还原窗格"),
			Do: p.display.ToggleEnlarged, Off: p.needsPicture,
			Hints: []screen.Hint{{Rank: 25, Text: i18n.New("size", "缩放"), When: p.display.ShowsPane}},
		},
		{
			Names: []string{"up", "k"}, Help: i18n.New("scroll the pane up, or step back", "窗格上滚，或上一步"),
			Do: func() { p.walker.Scroll(-p.app.Times()) }, Off: p.needsRun,
			Hints: []screen.Hint{{Rank: 15, Text: i18n.New("scroll", "滚动"), Keys: []string{"up", "down"}, When: p.display.Scrolls}},
		},
		{
			Names: []string{"down", "j"}, Help: i18n.New("scroll the pane down, or step on", "窗格下滚，或下一步"),
			Do: func() { p.walker.Scroll(p.app.Times()) }, Off: p.needsRun,
		},
		{
			Names: []string{"f"}, Help: i18n.New("show or hide later steps; hidden at first", "显示或隐藏后续步骤；默认隐藏"),
			Do: p.display.ToggleFuture, Off: p.needsSteps,
		},
		{
			Names: []string{"u"}, Help: i18n.New("in the messages: the clients that do not fit; 7u begins at the seventh", "在消息图里显示放不下的客户端；7u 从第 7 个开始"),
			Do: func() { p.display.ShiftLanes(1, p.mover.UncoverRun()) }, Off: p.needsPicture,
			Hints: []screen.Hint{{Rank: 57, Text: i18n.New("more lanes", "更多泳道"), When: func() bool {
				v := p.display.RunView()
				return v.ShowsMessages() && v.Trace().Crowded()
			}}},
		},
		{
			Names: []string{"U"}, Help: i18n.New("in the messages: back to the clients before", "在消息图里回到前面的客户端"),
			Do: func() { p.display.ShiftLanes(-1, p.mover.UncoverRun()) }, Off: p.needsPicture,
		},
	}
}

package player

import (
	"cmp"
	"slices"

	"github.com/lockstep-sim/lockstep/tui/internal/page"
	"github.com/lockstep-sim/lockstep/tui/internal/runview"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// Keys that the summary and the end hint mention.
const (
	forwardKey = "right"
	variantKey = "v"
)

// Keys implements [screen.Screen].
func (p *Player) Keys() []screen.Key { return p.keys }

func (p *Player) declareKeys() []screen.Key {
	return slices.Concat(
		p.stepKeys(), p.playKeys(), p.paneKeys(), p.searchKeys(), p.otherKeys(),
		p.app.GlobalKeys(map[string]int{"L": 120, "K": 130, "W": 140}),
	)
}

func (p *Player) stepKeys() []screen.Key {
	return []screen.Key{
		{
			Names: []string{forwardKey, "l"}, Help: txt.New("next step", "下一步"),
			Do: func() { p.advance(p.times()) }, Off: p.needsRun,
			Hints: []screen.Hint{
				{Rank: 10, Text: txt.HintSummary, When: p.atLastStep},
				{Rank: 20, Text: txt.New("step", "单步"), Keys: []string{"left", forwardKey}},
			},
		},
		{
			Names: []string{"left", "h"}, Help: txt.New("previous step", "上一步"),
			Do: func() { p.advance(-p.times()) }, Off: p.needsRun,
		},
		{
			Names: []string{"g", "home"}, Help: txt.New("to the beginning", "回到开始"),
			Do: func() { p.MoveTo(0) }, Off: p.needsRun,
		},
		{
			Names: []string{"G", "end"}, Help: txt.New("last step; again: the summary", "最后一步；再按看小结"),
			Do: p.moveToCountOrEnd, Off: p.needsRun,
		},
		{
			Names: []string{"m"}, Help: txt.New("next mark, ✗, ≠ or summary", "下一个标记、✗、≠ 或小结"),
			Do: func() { p.moveToMark(p.times(), 1) }, Off: p.needsRun,
			Hints: []screen.Hint{{Rank: 70, Text: txt.New("mark", "标记")}},
		},
		{
			Names: []string{"M"}, Help: txt.New("the one before", "上一个这样的位置"),
			Do: func() { p.moveToMark(p.times(), -1) }, Off: p.needsRun,
		},
	}
}

func (p *Player) playKeys() []screen.Key {
	return []screen.Key{
		{
			Names: []string{" "}, Help: txt.New("play or pause", "播放或暂停"),
			Do: p.togglePlay, Off: p.needsRun,
			Hints: []screen.Hint{{Rank: 50, Text: txt.New("play", "播放")}},
		},
		{
			Names: []string{"+", "="}, Help: txt.New("play faster", "加快播放"),
			Do: func() { p.changeSpeed(1) }, Off: p.needsRun,
		},
		{
			Names: []string{"-"}, Help: txt.New("play slower", "减慢播放"),
			Do: func() { p.changeSpeed(-1) }, Off: p.needsRun,
		},
		{
			Names: []string{variantKey}, Help: txt.New("next variant, same instant; at the end: its start", "下一个变体，同一时刻；在结尾则从头开始"),
			Do: func() { p.switchVariant(1) }, Off: p.needsVariants,
			Hints: []screen.Hint{{Rank: 60, Text: txt.New("variant", "变体"), Urgent: p.endHint}},
		},
		{
			Names: []string{"V"}, Help: txt.New("previous variant", "上一个变体"),
			Do: func() { p.switchVariant(-1) }, Off: p.needsVariants,
		},
	}
}

func (p *Player) paneKeys() []screen.Key {
	textCut := func() bool { return p.overflow.Narration > 0 && p.settings.Focus == runview.PaneLanes }
	stepCut := func() bool { return p.overflow.Step && !p.settings.Enlarged }
	return []screen.Key{
		{
			Names: []string{"tab"}, Help: txt.New("next pane", "下一个窗格"),
			Do: func() { p.moveFocus(1) }, Off: p.needsRun,
			Hints: []screen.Hint{
				{Rank: 30, Text: txt.New("read on", "看下文"), When: textCut},
				{Rank: 150, Text: txt.New("pane", "窗格")},
			},
		},
		{
			Names: []string{"shift+tab"}, Help: txt.New("previous pane", "上一个窗格"),
			Do: func() { p.moveFocus(-1) }, Off: p.needsRun,
		},
		{
			Names: []string{"z", "enter"}, Help: txt.New("enlarge the pane, or shrink it", "放大或还原窗格"),
			Do: func() { p.settings.Enlarged = !p.settings.Enlarged }, Off: p.needsRun,
			Hints: []screen.Hint{
				{Rank: 40, Text: txt.New("whole step", "看全文"), When: stepCut},
				{Rank: 170, Text: txt.New("enlarge", "放大"), When: not(stepCut)},
			},
		},
		{
			Names: []string{"up", "k"}, Help: txt.New("scroll the pane up, or step back", "窗格上滚，或上一步"),
			Do: func() { p.scrollPane(-p.times()) }, Off: p.needsRun,
		},
		{
			Names: []string{"down", "j"}, Help: txt.New("scroll the pane down, or step on", "窗格下滚，或下一步"),
			Do: func() { p.scrollPane(p.times()) }, Off: p.needsRun,
		},
		{
			Names: []string{"pgup"}, Help: txt.HelpPageUp,
			Do: func() { p.scrollPane(-p.times() * p.pageRows()) }, Off: p.needsRun,
		},
		{
			Names: []string{"pgdown"}, Help: txt.HelpPageDown,
			Do: func() { p.scrollPane(p.times() * p.pageRows()) }, Off: p.needsRun,
		},
	}
}

func (p *Player) searchKeys() []screen.Key {
	return []screen.Key{
		{
			Names: []string{"/"}, Help: txt.New("search in the steps", "在各步中搜索"),
			Do: func() { p.search.Begin(p.step) }, Off: p.needsRun,
			Hints: []screen.Hint{{Rank: 110, Text: txt.HintSearch}},
		},
		{
			Names: []string{"n"}, Help: txt.HelpNextHit,
			Do: func() { p.moveToHit(p.times(), 1) }, Off: p.needsHits,
		},
		{
			Names: []string{"N"}, Help: txt.HelpPrevHit,
			Do: func() { p.moveToHit(p.times(), -1) }, Off: p.needsHits,
		},
	}
}

func (p *Player) otherKeys() []screen.Key {
	canStillGuess := func() bool { return p.step == 0 && !p.settings.HideFuture }
	crowded := func() bool { return p.overflow.Lanes }
	read := page.LessonKey(p.app)
	return []screen.Key{
		{
			Names: []string{"f"}, Help: txt.New("hide what comes next, or show it", "隐藏或显示后续步骤"),
			Do: func() { p.settings.HideFuture = !p.settings.HideFuture }, Off: p.needsRun,
			Hints: []screen.Hint{
				{Rank: 80, Text: txt.New("hide what comes", "隐藏后续"), When: canStillGuess},
				{Rank: 180, Text: txt.New("future", "未来"), When: not(canStillGuess)},
			},
		},
		{
			Names: []string{"u"}, Help: txt.New("lanes that have no room; 7u: from client 7 on", "显示屏幕外的泳道；7u 从第 7 个客户端起"),
			Do: func() { p.shiftLanes(1) }, Off: p.needsRun,
			Hints: []screen.Hint{{Rank: 90, Text: txt.New("more lanes", "更多泳道"), When: crowded}},
		},
		{
			Names: []string{"U"}, Help: txt.New("lanes that were shown before", "回到前面的泳道"),
			Do: func() { p.shiftLanes(-1) }, Off: p.needsRun,
		},
		read.Ranked(100),
		{
			Names: []string{"q", "esc"}, Help: txt.HelpBack,
			Do:    p.back,
			Hints: []screen.Hint{{Rank: 160, Text: txt.HintBack}},
		},
	}
}

func not(f func() bool) func() bool { return func() bool { return !f() } }

// times returns how often to repeat the current key.
func (p *Player) times() int { return max(p.app.Count, 1) }

func (p *Player) needsRun() *txt.Text {
	if p.run == nil {
		return txt.NothingOpen
	}
	return nil
}

func (p *Player) needsHits() *txt.Text { return cmp.Or(p.needsRun(), p.search.WhyNoHits()) }

func (p *Player) needsVariants() *txt.Text {
	if len(p.lesson.Variants) < 2 {
		return txt.OneVariant
	}
	return nil
}

package player

import (
	"cmp"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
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

// Texts that dialogs and modes use too.
var (
	hintNext         = i18n.New("next", "下一步")
	hintNextStop     = i18n.New("next stop", "下一处")
	hintReadOn       = i18n.New("read on", "看下文")
	helpPreviousStop = i18n.New("previous stop", "上一处")
)

func (p *Player) declareKeys() []screen.Key {
	return slices.Concat(p.stepKeys(), p.variantKeys(), p.actKeys(), p.playKeys(), p.paneKeys(), p.searchKeys(), p.otherKeys())
}

func (p *Player) stepKeys() []screen.Key {
	return []screen.Key{
		{
			Names: []string{forwardKey, "l"}, Help: i18n.New("next step", "下一步"),
			Do: p.forward, Off: p.needsRun,
			Hints: []screen.Hint{
				{Rank: 10, Text: txt.HintSummary, When: p.atLastStep},
				{Rank: 20, Text: hintNext, When: p.beforeLastStep},
			},
		},
		{
			Names: []string{"left", "h"}, Help: i18n.New("previous step", "上一步"),
			Do: func() { p.advance(-p.times()) }, Off: p.needsRun,
		},
		{
			Names: []string{"g", "home"}, Help: i18n.New("to the beginning", "回到开始"),
			Do: func() { p.MoveTo(0) }, Off: p.needsRun,
		},
		{
			Names: []string{"G", "end"}, Help: i18n.New("last step; again: the summary", "最后一步；再按看小结"),
			Do: p.moveToCountOrEnd, Off: p.needsRun,
		},
		{
			Names: []string{"m"}, Help: i18n.New("next stop; it stops before an answer", "下一处；在答案揭晓前停下"),
			Do: p.toNextStop, Off: p.needsRun,
			Hints: []screen.Hint{{Rank: 45, Text: hintNextStop, When: p.beforeLastStep}},
		},
		{
			Names: []string{"M"}, Help: helpPreviousStop,
			Do: func() { p.moveToStop(p.times(), -1) }, Off: p.needsRun,
		},
	}
}

func (p *Player) playKeys() []screen.Key {
	return []screen.Key{
		{
			Names: []string{" "}, Help: i18n.New("play or pause; it stops before an answer", "播放或暂停；在答案揭晓前停下"),
			Do: p.togglePlay, Off: p.needsRun,
			Hints: []screen.Hint{{Rank: 5, Text: i18n.New("pause", "暂停"), When: func() bool { return p.playing }}},
		},
		{
			Names: []string{"+", "="}, Help: i18n.New("play faster", "加快播放"),
			Do: func() { p.changeSpeed(1) }, Off: p.needsRun,
		},
		{
			Names: []string{"-"}, Help: i18n.New("play slower", "减慢播放"),
			Do: func() { p.changeSpeed(-1) }, Off: p.needsRun,
		},
	}
}

func (p *Player) paneKeys() []screen.Key {
	textCut := func() bool { return p.overflow.Narration > 0 && p.settings.Focus == runview.PaneLanes }
	stepCut := func() bool { return p.overflow.Step && !p.settings.Enlarged }
	return []screen.Key{
		{
			Names: []string{"tab"}, Help: i18n.New("next pane", "下一个窗格"),
			Do: func() { p.moveFocus(1) }, Off: p.needsRun,
			Hints: []screen.Hint{
				{Rank: 30, Text: hintReadOn, When: textCut},
			},
		},
		{
			Names: []string{"shift+tab"}, Help: i18n.New("previous pane", "上一个窗格"),
			Do: func() { p.moveFocus(-1) }, Off: p.needsRun,
		},
		{
			Names: []string{"z", "enter"}, Help: i18n.New("enlarge the pane, or shrink it", "放大或还原窗格"),
			Do: func() { p.settings.Enlarged = !p.settings.Enlarged }, Off: p.needsRun,
			Hints: []screen.Hint{
				{Rank: 40, Text: i18n.New("whole step", "看全文"), When: stepCut},
			},
		},
		{
			Names: []string{"up", "k"}, Help: i18n.New("scroll the pane up, or step back", "窗格上滚，或上一步"),
			Do: func() { p.scrollPane(-p.times()) }, Off: p.needsRun,
		},
		{
			Names: []string{"down", "j"}, Help: i18n.New("scroll the pane down, or step on", "窗格下滚，或下一步"),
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
			Names: []string{"/"}, Help: i18n.New("search in the steps shown", "在已显示的步骤中搜索"),
			Do: func() { p.search.Begin(p.step) }, Off: p.needsRun,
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
	crowded := func() bool { return p.overflow.Lanes }
	read := page.LessonKey(p.app)
	return []screen.Key{
		{
			Names: []string{"f"}, Help: i18n.New("show or hide later steps; hidden at first", "显示或隐藏后续步骤；默认隐藏"),
			Do: p.toggleFuture, Off: p.needsRun,
		},
		{
			Names: []string{"u"}, Help: i18n.New("lanes that have no room; 7u: from client 7 on", "显示屏幕外的泳道；7u 从第 7 个客户端起"),
			Do: func() { p.shiftLanes(1) }, Off: p.needsRun,
			Hints: []screen.Hint{{Rank: 90, Text: i18n.New("more lanes", "更多泳道"), When: crowded}},
		},
		{
			Names: []string{"U"}, Help: i18n.New("lanes that were shown before", "回到前面的泳道"),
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

func (p *Player) beforeLastStep() bool { return p.step < p.timeline().Len() }

// times returns how often to repeat the current key.
func (p *Player) times() int { return max(p.app.Count, 1) }

func (p *Player) needsRun() i18n.Text {
	if p.run == nil {
		return txt.NothingOpen
	}
	return i18n.Text{}
}

func (p *Player) needsHits() i18n.Text { return cmp.Or(p.needsRun(), p.search.WhyNoHits()) }

func (p *Player) needsVariants() i18n.Text {
	if len(p.variants()) < 2 {
		return txt.OneVariant
	}
	return i18n.Text{}
}

// Package txt holds the texts that several screens share.
package txt

import "github.com/lockstep-sim/lockstep/base/i18n"

// Start-up and variants.
var (
	Colon       = i18n.New(": ", "：")
	Opening     = i18n.New("running the lesson…", "正在运行本课…")
	InTexts     = i18n.New("In the texts", "详解中提到")
	VariantText = i18n.New("**%s**: %s", "**%s**：%s")
)

// Counters and notices.
var (
	PaneCounters  = i18n.New("counters so far", "计数（至此）")
	CountRequests = i18n.New("requests", "请求")
	CountWoken    = i18n.New("woken", "唤醒")
	CountWaiting  = i18n.New("waiting", "等待")
	CountTotal    = i18n.New("total", "合计")
	FirstClient   = i18n.New("lanes from %s on", "泳道从 %s 开始")
	AllShown      = i18n.New("every lane is shown", "所有泳道都已显示")
	FirstMark     = i18n.New("no mark comes before", "前面没有标记了")
)

// The content of panes.
var (
	PaneStore     = i18n.New("store", "存储")
	KeyDeleted    = i18n.New("%s deleted", "%s 已删除")
	KeyOutOfReach = i18n.New("%s not reachable", "%s 无法访问")
	Empty         = i18n.New("no entries", "没有条目")
	IsEmpty       = i18n.New("%s has no entries", "%s 没有条目")
	IsDown        = i18n.New("%s is down", "%s 已宕机")
	NoExpiry      = i18n.New("no expiry", "永不过期")
	SeenToken     = i18n.New("largest token %d", "最大 token %d")
	WithSession   = i18n.New("with the session of %s", "绑定 %s 的会话")
	WatchedBy     = i18n.New("watched by %s", "监听者：%s")
	SessionHolds  = i18n.New("holds %s", "持有 %s")
	SessionWaits  = i18n.New("waits for %s", "等待 %s")
	SessionBehind = i18n.New("waits for %s (%s)", "等待 %s（%s）")
	SessionSees   = i18n.New("sees %s", "看到 %s")
	TimeLeftOf    = i18n.New("%s of %s", "剩 %s / %s")
	NoInvariants  = i18n.New("none is checked", "未检查任何规则")
	BrokenAt      = i18n.New("%s, step %d: ", "%s，第 %d 步：")
	Speed         = i18n.New("playing speed %s", "播放速度 %s")
)

// Hints shared by several keys or screens.
var (
	HintBack   = i18n.New("back", "返回")
	HintSearch = i18n.New("search", "搜索")
	HintChoose = i18n.New("choose", "选择")
	HintOpen   = i18n.New("open", "打开")
)

// Help shared by several keys.
var (
	WithReason   = i18n.New(" (%s)", "（%s）")
	HelpPageUp   = i18n.New("a page up", "上翻一页")
	HelpPageDown = i18n.New("a page down", "下翻一页")
	HelpNextHit  = i18n.New("next hit", "下一个匹配")
	HelpPrevHit  = i18n.New("previous hit", "上一个匹配")
	HelpBack     = i18n.New("back", "返回")
	HelpOpen     = i18n.New("open the lesson", "打开本课")
)

// Reasons why a key is unavailable.
var (
	OneVariant  = i18n.New("this lesson has one variant only", "本课只有一个方案")
	NothingOpen = i18n.New("no run is open", "还没有打开场景")
)

// Texts that several parts of the player use.
var (
	ShowMe       = i18n.New("just show me", "直接看")
	Answer       = i18n.New("answer", "回答")
	Loading      = i18n.New("loading…", "正在加载……")
	CannotChange = i18n.New("this run cannot be changed", "这个场景无法改动")
)

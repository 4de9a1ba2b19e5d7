package traceview

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/sentence"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// Legend explains the signs of the lanes.
func Legend(t *looks.Theme) []looks.Meaning {
	g := &t.Sign
	return []looks.Meaning{
		{Sign: g.Holds, Look: looks.Belief, Text: i18n.New("the client thinks it has the lock", "客户端认为自己持有锁")},
		{Sign: g.Doubts, Look: looks.Bad, Text: i18n.New("it wrongly thinks so", "它误以为自己持有锁")},
		{Sign: g.Works, Look: looks.Bad, Text: i18n.New("it works on after its lease has ended", "租约已结束，它仍在工作")},
		{Sign: g.Store + "A", Look: looks.Store, Text: i18n.New("on this server A owns the lock", "在这台服务器上，锁归 A")},
		{Sign: g.Store + "A+2", Look: looks.Store, Text: i18n.New("A and two others own locks there", "那里的锁归 A 和另外两个客户端")},
		{Sign: "A#1", Look: looks.Store, Text: i18n.New("the store's name for A's first attempt", "A 第一次加锁在存储里的名字")},
		{Sign: g.Paused + g.PausedMark, Look: looks.Dim, Text: sentence.Say("is-paused").Text()},
		{Sign: g.Crashed, Look: looks.Bad, Text: sentence.Say("is-crashed").Text()},
		{Sign: g.End + g.Line + g.Right, Text: i18n.New("a request, with the reply at its head", "请求，箭头处是应答")},
		{Sign: g.End + g.Dash + g.OpenRight, Text: i18n.New("a message on its way", "在途的消息")},
		{Sign: g.End + g.Dash + g.Lost, Look: looks.Bad, Text: i18n.New("a lost message", "丢失的消息")},
		{Sign: "8×", Text: i18n.New("eight like steps in a shared lane", "共用泳道里八个同类的步骤")},
		{Sign: g.Fault, Look: looks.Bad, Text: i18n.New("a fault: a pause, a crash, a partition", "故障：暂停、崩溃、断网")},
		{Sign: g.Resume, Look: looks.Good, Text: i18n.New("the fault is over", "故障结束")},
		{Sign: t.Bar(4, 1, 2), Look: looks.Dim, Text: i18n.New("what is left of a lease", "租约还剩多少")},
		{Sign: g.Parted, Look: looks.Bad, Text: i18n.New("a wrong belief", "认知与事实不符")},
		{Sign: g.Broken, Look: looks.Bad, Text: i18n.New("a rule is broken", "违反规则")},
		{Sign: "(2 s)", Look: looks.Dim, Text: i18n.New("a later step", "之后的步骤")},
		{Sign: g.Own, Look: looks.Yours, Text: i18n.New("your own variant", "你自己的变体")},
		{Sign: g.Hit, Look: looks.Accent, Text: i18n.New("found by the search", "搜索命中")},
	}
}

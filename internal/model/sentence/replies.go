package sentence

import (
	"cmp"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// chineseRefusals translate the fixed replies of the simulator's own resource.
var chineseRefusals = map[string]string{
	"rejected: stale token":                 "拒绝：令牌已过时",
	"rejected: another has begun since":     "拒绝：此后已有别人接手",
	"rejected: the writer has left no mark": "拒绝：写入者没有署名",
	"rejected: exists":                      "拒绝：已存在",
}

// Reply returns an event's reply. Only a resource's refusal is translated: a real store's words stay as they are.
func Reply(e *trace.Event) i18n.Text {
	zh := e.Reply
	if e.ShortReply.ID() == "reply-rejected" {
		zh = e.ShortReply.In(string(i18n.Chinese))
	}
	return i18n.New(e.Reply, cmp.Or(chineseRefusals[e.Reply], zh))
}

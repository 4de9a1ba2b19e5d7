package explain

import (
	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/inspect"
)

// overlap returns the zero text for nil.
func overlap(o *inspect.Overlap) i18n.Text {
	if o == nil {
		return i18n.Text{}
	}
	return i18n.Sprintf("Even outside a transaction, a statement commits only after it has run. %s's %s came between %s's %s and its commit.",
		"即使不在事务里，语句也是先执行、后提交。%s 的 %s 正好插在 %s 的 %s 执行之后、提交之前。",
		plain(o.Sent.Actor), plain(o.Sent.Request().Name), plain(o.Write.Peer), plain(o.Write.Request().Name))
}

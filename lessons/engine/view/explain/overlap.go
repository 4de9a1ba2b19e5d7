package explain

import (
	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/inspect"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// overlap returns the zero text for nil.
func overlap(o *inspect.Overlap) i18n.Text {
	if o == nil {
		return i18n.Text{}
	}
	between := i18n.Sprintf("%s's %s came between %s's %s and its automatic commit", "%s 的 %s 正好插在 %s 的 %s 执行之后、自动提交之前",
		plain(o.Sent.Actor), verbAndTable(o.Sent), plain(o.Write.Peer), verbAndTable(o.Write))
	// A write on MySQL reads the latest rows, and not a snapshot.
	if o.Write.Actor == "postgres" && isWrite(o.Write) && isWrite(o.Sent) && o.Write.Effect == trace.EffectDone {
		return i18n.Sprintf("%s, so it began with a snapshot without that write.", "%s，所以它开始时的快照里还没有那次写入。", between)
	}
	return i18n.Sprintf("%s.", "%s。", between)
}

func isWrite(statement *trace.Event) bool { return statement.Request().Purpose == trace.PurposeWrite }

func verbAndTable(statement *trace.Event) i18n.Text {
	op := statement.Request()
	if op.Target == "" {
		return i18n.Same(plain(op.Name))
	}
	return i18n.Sprintf("%s on %s", "%s（表 %s）", plain(op.Name), code(op.Target))
}

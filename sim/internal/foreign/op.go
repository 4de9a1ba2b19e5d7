package foreign

import (
	"github.com/lockstep-sim/lockstep/sim/internal/simserver"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// describe corrects the store's description of a request. The store goes by the built-in locks, so
// its claim to know a lock's business stands only if the request names that lock's key.
func (a *Adapter) describe(client string, op *trace.Op) {
	switch op.Object {
	case trace.ObjectLock, trace.ObjectEntry, trace.ObjectQueue, trace.ObjectToken, "":
		op.Lock = a.lockOf(op.Target).Name
		switch {
		case op.Lock == "" && (op.Purpose == trace.PurposeRead || op.Purpose == trace.PurposeWait):
			op.Object = ""
		case op.Lock == "", op.Detail == trace.DetailAdd: // a counter may count either way
			op.Purpose, op.Detail, op.Object = "", "", ""
		case op.Detail == trace.DetailExpiry:
			op.Purpose = simserver.TakeOrRenew(a.rec, client, op.Lock)
		}
	default:
		op.Lock = a.text(op.Lock)
	}
	op.Name, op.Target, op.Signed = a.text(op.Name), a.text(op.Target), a.text(op.Signed)
	op.Terms.Key, op.Terms.Value, op.Terms.As = a.text(op.Terms.Key), a.text(op.Terms.Value), ""
}

package survival

import (
	"errors"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

func operatorDeletes(w *world) {
	holder := w.acquire().granted()
	must(w.T, w.erase(w))
	w.replaces(holder, w.rival())
}

func operatorFrees(w *world) {
	holder := w.acquire().granted()
	next := w.rival().waiting()
	holders := w.holders()
	if len(holders) != 1 {
		w.Fatalf("Inspect shows the holders %+v, want one", holders)
	}
	err := w.direct.Free(w.Context(), w.key, holders[0])
	if w.cannotFree {
		wantErr(w.T, "Free", err, errors.ErrUnsupported)
		err = w.erase(w)
	}
	must(w.T, err)
	w.replaces(holder, next)
	next.follows(holder)
}

// replaces checks that a holder whose lock has just been removed notices that at its
// next renewal, and that next gets the lock.
func (w *world) replaces(holder, next *call) {
	w.Helper()
	before := len(holder.seen(lock.EventRenewed))
	holder.noticesLossBy(time.Now().Add(w.renewsEvery(brisk)))
	if n := len(holder.seen(lock.EventRenewed)) - before; n > 1 { // one may have been under way
		w.Errorf("%d renewals succeeded without the lock", n)
	}
	if !w.pinned && !holder.nth(0, lock.EventLost).at.Before(holder.lease.Deadline()) {
		w.Error("the holder noticed only at its deadline")
	}
	w.spares(holder, next.granted())
}

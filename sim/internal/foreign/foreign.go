// Package foreign adapts an importer's lock to the simulator. It infers the lock's owner
// from who wrote its key, replaces random ids in the record, and watches leases that do
// not announce their end.
package foreign

import (
	"fmt"

	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/record"
	"github.com/lockstep-sim/lockstep/sim/store/ledger"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Lock is a lock of the scenario.
type Lock struct {
	Name string
	Key  string // as the store's events show it
}

// Adapter implements record.Adapter for one run.
type Adapter struct {
	k     *kernel.Kernel
	rec   *record.Recorder
	store string
	locks []Lock

	attempts map[string]int // by client
	leases   []*lease       // not yet ended
	aliases  []alias

	entries  []entry                    // oldest first
	written  map[[2]string]entry        // by key and value, for copies and restarts
	holdings map[string]ledger.Holdings // by server
	truths   ledger.Truths
}

// New attaches an adapter to rec. Call it before the store records anything.
func New(k *kernel.Kernel, rec *record.Recorder, store string, locks []Lock) *Adapter {
	a := &Adapter{
		k: k, rec: rec, store: store, locks: locks, attempts: map[string]int{},
		written: map[[2]string]entry{}, holdings: map[string]ledger.Holdings{}, truths: ledger.Truths{},
	}
	rec.Adapt(a)
	return a
}

// Amend implements record.Adapter.
func (a *Adapter) Amend(e *trace.Event) {
	a.judge(e)
	if e.Kind == trace.KindSend {
		a.learn(e)
		if e.Op != nil {
			a.describe(e.Actor, e.Op)
		}
	}
	a.learnNodes(e)
	a.rename(e)
}

// attempt returns the id of a client's latest attempt, such as A#1.
func (a *Adapter) attempt(client string) string {
	return fmt.Sprintf("%s#%d", client, a.attempts[client])
}

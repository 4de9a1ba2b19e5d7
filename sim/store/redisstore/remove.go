package redisstore

import (
	"github.com/lockstep-sim/lockstep/sim/store/ledger"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Remove deletes the key of a lock and that of its readers, as an eviction or an
// operator's DEL does. Waiters get no notification.
func (n *Node) Remove(lock string) { n.remove(lock, "remove") }

// Evict is like [Node.Remove], but the record calls it an eviction.
func (n *Node) Evict(lock string) { n.remove(lock, "evict") }

func (n *Node) remove(lock, fact string) {
	n.tick()
	n.mini.Del(lock)
	n.mini.Del(readersKey(lock))
	e := ledger.Removal(n.Name(), lock, n.settle)
	if len(e.Changes) > 0 {
		e.Fact = trace.NewFact(fact, lock)
	}
	n.rec.Add(e)
	n.propagate(e.Changes)
}

// Flush deletes all keys, as FLUSHALL does.
func (n *Node) Flush() {
	n.tick()
	n.mini.FlushAll()
	n.propagate(n.record(trace.Event{Actor: n.Name(), Kind: trace.KindFault, Fact: trace.NewFact("flush")}))
}

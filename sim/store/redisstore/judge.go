package redisstore

import (
	"slices"

	"github.com/lockstep-sim/lockstep/sim/store/ledger"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Judge says who owns a lock: the grant that stands under its key on enough of
// the nodes that count. For one server that is its own word, for a primary with
// replicas that of the primary in office, for independent servers that of a
// majority of them.
type Judge struct {
	locks  []string
	owner  func(grant string) (client string)
	nodes  []*Node
	quorum int
	told   ledger.Truths
}

// NewJudge makes a judge over the keys named locks. It knows no nodes yet, see
// [Judge.Trust]. owner maps the identity of a grant to the client that made it.
func NewJudge(owner func(grant string) (client string), locks ...string) *Judge {
	return &Judge{locks: locks, owner: owner, told: ledger.Truths{}}
}

// Trust makes nodes the ones that count, of which a majority must agree.
func (j *Judge) Trust(nodes ...*Node) {
	j.nodes, j.quorum = nodes, len(nodes)/2+1
	var names []string
	for _, n := range nodes {
		names = append(names, n.Name())
	}
	nodes[0].rec.Trust(names)
}

// look adds to e what n has of the locks and who owns them, where that changed.
func (j *Judge) look(e *trace.Event, n *Node) {
	for _, lock := range j.locks {
		n.holdings.Settle(e, j.holding(n, lock))
		t := trace.Truth{Lock: lock, Grant: j.grant(lock)}
		if t.Grant != "" {
			t.Owner = j.owner(t.Grant)
		}
		j.told.Settle(e, t)
	}
}

// grant is the one that enough nodes have, empty where there is none.
func (j *Judge) grant(lock string) string {
	votes := map[string]int{}
	for _, n := range j.nodes {
		k, ok := n.keys[lock]
		if !ok {
			continue
		}
		g := grantsOf(k.Value)[0]
		if votes[g]++; votes[g] >= j.quorum {
			return g
		}
	}
	return ""
}

// holding is what a node has of a lock: the grants that stand under its key and,
// of a read-write lock, those of the readers beside it.
func (j *Judge) holding(n *Node, lock string) trace.Holding {
	h := trace.Holding{Store: n.Name(), Lock: lock}
	grants := 0
	for _, key := range []string{lock, readersKey(lock)} {
		k, ok := n.keys[key]
		if !ok {
			continue
		}
		for _, g := range grantsOf(k.Value) {
			if client := j.owner(g); client != "" {
				h.Owners, h.Grant = append(h.Owners, client), g
				grants++
			}
		}
		if key == lock && grants == 0 {
			h.Count = countOf(k.Value)
		}
	}
	if grants > 1 {
		h.Grant = ""
	}
	slices.Sort(h.Owners)
	h.Owners = slices.Compact(h.Owners)
	return h
}

// readersKey returns the key under which a read-write lock keeps its readers.
func readersKey(lock string) string { return "{" + lock + "}:readers" }

package engine

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// Kind is what a node in a queue asks for. It precedes the sequence number in the node's name.
type Kind string

// The kinds of nodes. "lock-" is what go-zookeeper and Curator call theirs.
const (
	Exclusive Kind = "lock-"
	Write     Kind = "write-"
	Read      Kind = "read-"
	Permit    Kind = "permit-"
)

// Entry is a node in a queue.
type Entry struct {
	Name string
	Kind Kind

	Seq   int32 // the server's counter is a signed 32-bit number
	Czxid int64 // the transaction that created the node; 0 unless it was needed
}

// sequenceDigits is the least number of digits of a sequence number.
const sequenceDigits = 10

// parse returns the nodes of the given kinds among the children of a key's node. Other
// children block nobody.
func parse(names []string, kinds []Kind) []Entry {
	var q []Entry
	for _, name := range names {
		for _, k := range kinds {
			if seq, ok := sequence(name, k); ok {
				q = append(q, Entry{Name: name, Kind: k, Seq: seq})
				break
			}
		}
	}
	return q
}

func sequence(name string, k Kind) (int32, bool) {
	i := strings.LastIndex(name, string(k))
	if i < 0 {
		return 0, false
	}
	digits := name[i+len(k):]
	seq, err := strconv.ParseInt(digits, 10, 32)
	return int32(seq), err == nil && len(digits) >= sequenceDigits
}

// Children returns the ticket's queue, unsorted.
func (t *Ticket) Children(ctx context.Context) ([]Entry, error) {
	if t.closed.Load() {
		return nil, lock.ErrClosed
	}
	names, err := t.takeListing(ctx)
	if names == nil && err == nil {
		err = t.retry(ctx, func(ctx context.Context) (err error) {
			names, err = t.conn.Children(ctx, t.parent)
			return err
		})
	}
	return parse(names, t.spec.Turn.Kinds()), ignoreNoNode(err)
}

// List returns the ticket's queue, oldest node first.
//
// The sequence numbers give that order until they overflow. After 2147483647 some servers
// continue below zero, as ZooKeeper's guide says, and newer ones repeat that number, with
// negative ones in between. From then on List sorts by czxid, at one request for each node.
func (t *Ticket) List(ctx context.Context) ([]Entry, error) {
	q, err := t.Children(ctx)
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(q, func(x Entry) bool { return overflowed(x.Seq) }) {
		return t.sortByCzxid(ctx, q)
	}
	slices.SortFunc(q, func(a, b Entry) int { return cmp.Compare(a.Seq, b.Seq) })
	return q, nil
}

func overflowed(seq int32) bool { return seq < 0 || seq == math.MaxInt32 }

func (t *Ticket) sortByCzxid(ctx context.Context, q []Entry) ([]Entry, error) {
	out := make([]Entry, 0, len(q))
	for _, x := range q {
		czxid, err := t.czxidOf(ctx, x.Name)
		if errors.Is(err, zkconn.ErrNoNode) {
			continue // gone since the names were listed
		}
		if err != nil {
			return nil, err
		}
		x.Czxid = czxid
		out = append(out, x)
	}
	slices.SortFunc(out, func(a, b Entry) int { return cmp.Compare(a.Czxid, b.Czxid) })
	return out, nil
}

// czxidOf reads each node once. A client that queues again can get the same name, and
// then seems further ahead than it is until [Ticket.WatchNode] corrects the entry.
func (t *Ticket) czxidOf(ctx context.Context, name string) (int64, error) {
	if name == t.name {
		return t.czxid, nil
	}
	if known, ok := t.czxids[name]; ok {
		return known, nil
	}
	n, err := t.get(ctx, name)
	if err != nil {
		return 0, err
	}
	if t.czxids == nil {
		t.czxids = make(map[string]int64)
	}
	t.czxids[name] = n.Czxid
	return n.Czxid, nil
}

package redisstore

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/internal/simserver"
	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/store/ledger"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Begin records the initial contents, if there are any.
func (n *Node) Begin() { simserver.Begin(n.rec, n.Name(), n.settle, ledger.Initial) }

// tick updates the server's clock and records the keys that expired or whose expiry a jump
// has moved.
func (n *Node) tick() {
	n.mini.SetTime(n.proc.Now())
	e := trace.Event{Actor: n.Name(), Kind: trace.KindExpire}
	n.settle(&e)
	if len(e.Changes) == 0 {
		return
	}
	var gone, moved []string
	for _, c := range e.Changes {
		if c.Deleted {
			gone = append(gone, c.Key)
		} else {
			moved = append(moved, c.Key)
		}
	}
	if len(gone) > 0 {
		e.Fact, e.Aside = trace.NewFact("key-expires", trace.List(gone)), onlyBookkeeping(&e)
	} else {
		e.Kind, e.Fact = trace.KindNote, trace.NewFact("expiry-moved", trace.List(moved))
	}
	n.rec.Add(e)
}

// settle adds the unrecorded changes to e and schedules the next expiry.
func (n *Node) settle(e *trace.Event) {
	now := ledger.Keys{}
	var next int64
	clear(n.grants)
	for _, key := range n.mini.Keys() {
		c := n.describe(key)
		now[key] = c
		if c.Expires != 0 && (next == 0 || c.Expires < next) {
			next = c.Expires
		}
	}
	n.keys.Settle(e, n.Name(), now)
	n.cfg.Judge.settle(e, n)
	n.schedule(next)
}

// describe returns the state of one key. Redis reports only the remaining TTL, so the full TTL is
// kept from when the expiry was set.
func (n *Node) describe(key string) trace.KeyChange {
	c := trace.KeyChange{Store: n.Name(), Key: key, Value: n.value(key)}
	n.classify(&c)
	left := n.mini.TTL(key)
	if left <= 0 {
		return c
	}
	c.Expires, c.TTL = int64(n.proc.Virtual(n.proc.Now().Add(left))), int64(left)
	if old, known := n.keys[key]; known && old.Expires == c.Expires {
		c.TTL = old.TTL
	}
	return c
}

// value returns the text of a key's value. For a hash or a sorted set it also notes the grants.
func (n *Node) value(key string) string {
	switch kind := n.mini.Type(key); kind {
	case "string":
		v, _ := n.mini.Get(key) // the type was just looked up
		return v
	case "hash":
		fields, _ := n.mini.HKeys(key)
		for i, f := range fields {
			if i == 0 {
				grant, _, _ := strings.Cut(f, ":")
				n.grants[key] = []string{grant}
			}
			fields[i] = f + ": " + n.mini.HGet(key, f)
		}
		return "{" + strings.Join(fields, ", ") + "}"
	case "list":
		items, _ := n.mini.List(key)
		return "[" + strings.Join(items, ", ") + "]"
	case "set":
		members, _ := n.mini.Members(key)
		return "{" + strings.Join(members, ", ") + "}"
	case "zset":
		holds, _ := n.mini.ZMembers(key)
		if len(holds) > 1 && strings.HasPrefix(holds[0], "token ") { // rw_acquire.lua keeps it before the write holds
			holds = holds[1:]
		}
		text := "(" + strings.Join(holds, ", ") + ")"
		for i, h := range holds { // LENGTH:OWNER:GRANT or GRANT
			holds[i] = h[strings.LastIndex(h, ":")+1:]
		}
		n.grants[key] = holds
		return text
	default:
		return "(" + kind + ")"
	}
}

// grantsOf returns the grant ids that a key had when it was last recorded: the first field of
// a hash, the members of a sorted set in order of expiry, or else the value itself.
func (n *Node) grantsOf(k trace.KeyChange) []string {
	if grants := n.grants[k.Key]; len(grants) > 0 {
		return grants
	}
	return []string{k.Value}
}

// count returns the number in a lock without owners: the permits given out, or a latch's
// remaining count. It is 0 for other values.
func (n *Node) count(k trace.KeyChange) int {
	count, _ := strconv.Atoi(cmp.Or(n.mini.HGet(k.Key, "count"), k.Value))
	return count
}

// schedule wakes the node when the next key ends.
func (n *Node) schedule(next int64) {
	n.net.Kernel().Cancel(n.expiry)
	if next != 0 {
		// A drifting clock may be a rounding error short of the expiry by then.
		at := max(kernel.Time(next), n.net.Kernel().Now()+1)
		n.expiry = n.net.Kernel().At(at, n.tick)
	}
}

package antipattern

import (
	"cmp"
	"context"
	"slices"

	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/impl/zklock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// NumericOrder is WRONG: it sorts by sequence number even after the counter overflows.
// After 2147483647 comes -2147483648, which sorts first, so the newcomer gets in beside
// the holder. If the server repeats 2147483647 instead, no node has a smaller number and
// all get in (https://github.com/python-zk/kazoo/issues/730). Instead: after an overflow,
// sort by czxid.
//
// It implements lock.Locker.
type NumericOrder struct{ mutex }

// NewNumericOrder takes the arguments of zklock.New.
func NewNumericOrder(conn zkconn.Conn, cfg zklock.Config) (*NumericOrder, error) {
	return newLock[NumericOrder](conn, cfg, func(s *engine.Spec) { s.Recipe = lockByNumber })
}

func lockByNumber(ctx context.Context, t *engine.Ticket) error {
	if err := t.Create(ctx); err != nil || t.Alone() {
		return err
	}
	for {
		q, err := t.Children(ctx)
		if err != nil {
			return err
		}
		sortByNumber(q, t.Name()) // the mistake
		step, err := t.Next(q)
		if err != nil || step.Granted() && t.SessionAlive() {
			return err
		}
		if err := t.Wait(ctx, q, step); err != nil {
			return err
		}
	}
}

// sortByNumber puts the own node first among those with the same number.
func sortByNumber(q []engine.Entry, own string) {
	slices.SortFunc(q, func(a, b engine.Entry) int {
		switch {
		case a.Seq != b.Seq:
			return cmp.Compare(a.Seq, b.Seq)
		case a.Name == own:
			return -1
		case b.Name == own:
			return 1
		}
		return cmp.Compare(a.Name, b.Name)
	})
}

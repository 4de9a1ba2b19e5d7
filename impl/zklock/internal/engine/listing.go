package engine

import (
	"context"
	"slices"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

// listing is a request for the queue that follows a create without waiting for its answer,
// which saves a round trip.
//
// It is safe in any order. Only the ticket's create makes a node of that name, so a listing that
// contains the node was made after the create, and contains every older node that still exists.
// A listing without the node proves nothing, and is repeated. The lease counts from when the
// create was sent, which is before the listing, or on an ensemble from a confirmation.
type listing struct {
	done  clock.Event
	names []string
	err   error
}

// startListing sends the listing. Like a create, it ends with its answer or its connection.
func (t *Ticket) startListing() *listing {
	l := &listing{done: t.clk.NewEvent()}
	t.keeper.Go(func() {
		defer l.done.Set()
		l.names, l.err = t.conn.Children(context.Background(), t.parent)
	})
	return l
}

// takeListing returns the names in the listing behind the ticket's create, or nil if the caller
// must list the queue itself. It drops a late listing, which would leave a short lease.
func (t *Ticket) takeListing(ctx context.Context) ([]string, error) {
	l, left := t.early, t.requestTimeout()/3-t.clk.Now().Sub(t.contact)
	t.early = nil
	switch {
	case l == nil || left <= 0 || l.done.Wait(ctx, left) != nil:
	case l.err != nil && !answered(l.err):
		return nil, t.backOff(ctx, t.contact, l.err)
	case slices.Contains(l.names, t.name):
		return l.names, nil
	}
	return nil, nil
}

package engine

import (
	"context"
	"reflect"
	"sync"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

// pubsub identifies a [subscriber]: lockers with equal values share its connection.
type pubsub struct {
	rdb Client
	clk clock.Clock
	// The servers of a Ring do not forward messages, so each channel needs its own connection.
	ring    bool
	channel string
}

// newPubSub wraps a client or clock that cannot be a map key. Such a locker shares nothing.
func newPubSub(rdb Client, clk clock.Clock) pubsub {
	_, ring := rdb.(interface{ SetAddrs(map[string]string) }) // a Ring, or a type that embeds one
	if !reflect.ValueOf(rdb).Comparable() {
		rdb = &struct{ Client }{rdb}
	}
	if !reflect.ValueOf(clk).Comparable() {
		clk = &struct{ clock.Clock }{clk}
	}
	return pubsub{rdb: rdb, clk: clk, ring: ring}
}

// subscribers maps a pubsub to its open *subscriber.
var subscribers sync.Map

// open returns the subscriber for p, which may be closing at this moment.
func (p pubsub) open(timeout time.Duration) *subscriber {
	if s, ok := subscribers.Load(p); ok {
		return s.(*subscriber)
	}
	s := &subscriber{pubsub: p, timeout: timeout, work: p.clk.NewSignal(), done: p.clk.NewEvent(), subs: map[string]*subscription{}}
	s.echo = p.clk.NewSignal()
	s.ctx, s.cancel = context.WithCancel(context.Background())
	if other, loaded := subscribers.LoadOrStore(p, s); loaded {
		s.cancel()
		return other.(*subscriber)
	}
	p.clk.Go(s.write)
	return s
}

// dropIdle ends the subscriptions that linger.
func (p pubsub) dropIdle() {
	for _, value := range subscribers.Range {
		if s := value.(*subscriber); s.rdb == p.rdb && s.clk == p.clk {
			s.sweep(0)
			s.awaitClosed()
		}
	}
}

package feed

import (
	"context"
	"reflect"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

// Client is the part of go-redis that a feed needs.
type Client interface {
	Process(ctx context.Context, cmd redis.Cmder) error
	Subscribe(ctx context.Context, channels ...string) *redis.PubSub
}

// Source is where a locker gets its subscriptions. Equal sources share a connection.
type Source struct {
	rdb Client
	clk clock.Clock
	// The servers of a Ring do not pass messages on, so each channel is a source of its own.
	ring    bool
	channel string
}

// NewSource returns the source for a client and a clock.
func NewSource(rdb Client, clk clock.Clock) Source {
	_, ring := rdb.(interface{ SetAddrs(map[string]string) }) // a Ring, or a type that embeds one
	if !reflect.ValueOf(rdb).Comparable() {
		rdb = &struct{ Client }{rdb}
	}
	if !reflect.ValueOf(clk).Comparable() {
		clk = &struct{ clock.Clock }{clk}
	}
	return Source{rdb: rdb, clk: clk, ring: ring}
}

// feeds maps a Source to its open *feed.
var feeds sync.Map

// open returns the source's feed, which may be closing at this moment.
func (s Source) open(timeout time.Duration) *feed {
	if f, ok := feeds.Load(s); ok {
		return f.(*feed)
	}
	f := &feed{Source: s, timeout: timeout, work: s.clk.NewSignal(), done: s.clk.NewEvent(), topics: map[string]*topic{}}
	f.echo = s.clk.NewSignal()
	f.ctx, f.cancel = context.WithCancel(context.Background())
	if other, loaded := feeds.LoadOrStore(s, f); loaded {
		f.cancel()
		return other.(*feed)
	}
	s.clk.Go(f.write)
	return f
}

// connect subscribes on a new connection. It returns nil for a Ring that is closed
// or has no server left, which go-redis reports with a panic.
func (s Source) connect(ctx context.Context, channels []string) *redis.PubSub {
	if s.ring {
		defer func() { _ = recover() }()
	}
	return s.rdb.Subscribe(ctx, channels...)
}

// Flush ends the subscriptions that linger.
func (s Source) Flush() {
	for _, value := range feeds.Range {
		if f := value.(*feed); f.rdb == s.rdb && f.clk == s.clk {
			f.sweep(0)
			f.settle()
		}
	}
}

// Package feed lets all waiters of one Redis client share one subscriber
// connection, and wakes only those that a message concerns.
package feed

import (
	"context"
	"errors"
	"maps"
	"reflect"
	"slices"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

const (
	// Linger is how long a busy lock stays subscribed without a waiter, at most twice over.
	Linger = 150 * time.Millisecond
	// reconnectPause keeps a connection that fails again and again from spinning.
	reconnectPause = time.Second
	// closePatience bounds the wait for a connection's goroutines. They take longer
	// only while go-redis is connecting.
	closePatience = 100 * time.Millisecond
)

// Subscriber is the part of go-redis that a feed needs.
type Subscriber interface {
	Subscribe(ctx context.Context, channels ...string) *redis.PubSub
}

// Source is where a locker gets its subscriptions. Equal sources share a connection.
type Source struct {
	rdb Subscriber
	clk clock.Clock
	// channel is set for a Ring, whose servers do not pass messages on to each other.
	channel string
}

// NewSource returns the source for a client and a clock.
func NewSource(rdb Subscriber, clk clock.Clock) Source {
	if !reflect.ValueOf(rdb).Comparable() {
		rdb = &struct{ Subscriber }{rdb}
	}
	if !reflect.ValueOf(clk).Comparable() {
		clk = &struct{ clock.Clock }{clk}
	}
	return Source{rdb: rdb, clk: clk}
}

// feeds maps a Source to its open *feed.
var feeds sync.Map

// feed is one subscriber connection. It exists while it has topics.
type feed struct {
	Source
	timeout time.Duration // for sending a command
	work    clock.Signal  // wakes the writer
	done    clock.Event   // both goroutines have ended
	ctx     context.Context
	cancel  context.CancelFunc

	mu      sync.Mutex
	topics  map[string]*topic
	pending []command
	sweeper clock.Timer // set while topics linger
	heard   int         // counts what has arrived
	closed  bool
}

// command subscribes to channels or, if leave is set, unsubscribes.
type command struct {
	leave    bool
	channels []string
}

// open returns the source's feed, which may be closing at this moment.
func (s Source) open(timeout time.Duration) *feed {
	if f, ok := feeds.Load(s); ok {
		return f.(*feed)
	}
	f := &feed{Source: s, timeout: timeout, work: s.clk.NewSignal(), done: s.clk.NewEvent(), topics: map[string]*topic{}}
	f.ctx, f.cancel = context.WithCancel(context.Background())
	if other, loaded := feeds.LoadOrStore(s, f); loaded {
		f.cancel()
		return other.(*feed)
	}
	s.clk.Go(f.write)
	return f
}

// write sends the commands, so that no waiter blocks while go-redis connects.
func (f *feed) write() {
	defer f.done.Set()
	var conn *redis.PubSub
	read := f.clk.NewEvent()
	for f.work.Wait(f.ctx, clock.NoLimit) == nil {
		for _, c := range f.take() {
			first := conn == nil
			if conn = f.send(conn, c); first {
				reading := conn
				f.clk.Go(func() {
					defer read.Set()
					f.read(reading)
				})
			}
		}
	}
	if conn != nil {
		_ = conn.Close() // nothing depends on how it ends
		_ = read.Wait(context.Background(), clock.NoLimit)
	}
}

func (f *feed) take() (pending []command) {
	f.mu.Lock()
	defer f.mu.Unlock()
	pending, f.pending = f.pending, nil
	return pending
}

// send sends one command, and connects if conn is nil. A failure shows as a
// subscription that is not confirmed.
func (f *feed) send(conn *redis.PubSub, c command) *redis.PubSub {
	ctx, cancel := f.clk.WithTimeout(f.ctx, f.timeout)
	defer cancel()
	switch {
	case conn == nil:
		return f.rdb.Subscribe(ctx, c.channels...)
	case c.leave:
		_ = conn.Unsubscribe(ctx, c.channels...)
	default:
		_ = conn.Subscribe(ctx, c.channels...)
	}
	return conn
}

// read passes on what arrives. go-redis has often replaced a lost connection by
// the time it reports the error, so only a second error causes a pause.
func (f *feed) read(conn *redis.PubSub) {
	defer f.retire()
	for failed := false; f.ctx.Err() == nil; {
		received, err := conn.Receive(f.ctx)
		_, refused := errors.AsType[redis.Error](err)
		switch {
		case errors.Is(err, redis.ErrClosed):
			return
		case err == nil:
			f.deliver(received)
		case refused:
			f.each(func(t *topic) { t.refuse(err) })
		default:
			f.each(func(t *topic) { t.setLive(false) })
		}
		if err != nil && failed && !redis.HasErrorPrefix(err, "NOPERM") {
			_ = f.clk.Sleep(f.ctx, reconnectPause)
		}
		failed = err != nil
	}
}

func (f *feed) deliver(received any) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.heard++
	switch m := received.(type) {
	case *redis.Subscription:
		if t := f.topics[m.Channel]; t != nil && m.Kind == "subscribe" {
			t.setLive(true)
		}
	case *redis.Message:
		if t := f.topics[m.Channel]; t != nil {
			t.announce(m.Payload)
		}
	}
}

// each calls do for every topic, in a fixed order.
func (f *feed) each(do func(*topic)) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, channel := range slices.Sorted(maps.Keys(f.topics)) {
		do(f.topics[channel])
	}
}

// retire gives the connection up. Its listeners wake and move to a new one.
func (f *feed) retire() {
	f.mu.Lock()
	f.close()
	f.mu.Unlock()
	f.each(func(t *topic) { t.setLive(false) })
}

// close ends the goroutines. The caller holds f.mu, as for enqueue and drop.
func (f *feed) close() {
	f.closed, f.pending = true, nil
	feeds.CompareAndDelete(f.Source, f)
	stop(f.sweeper)
	f.cancel()
}

func (f *feed) enqueue(c command) {
	if !f.closed && len(c.channels) > 0 {
		f.pending = append(f.pending, c)
		f.work.Notify()
	}
}

// drop ends the subscriptions to channels, and the connection with the last one.
func (f *feed) drop(channels ...string) {
	for _, channel := range channels {
		delete(f.topics, channel)
	}
	if len(f.topics) == 0 {
		f.close()
	}
	f.enqueue(command{leave: true, channels: channels})
}

// sweep drops, in one command, the topics that have been idle for at least d.
func (f *feed) sweep(d time.Duration) {
	f.mu.Lock()
	defer f.mu.Unlock()
	stop(f.sweeper)
	f.sweeper = nil
	var idle []string
	for channel, t := range f.topics {
		switch {
		case len(t.listeners) > 0:
		case f.clk.Now().Sub(t.idleSince) >= d:
			idle = append(idle, channel)
		default:
			f.sweepLater()
		}
	}
	slices.Sort(idle)
	f.drop(idle...)
}

// sweepLater schedules a sweep. The caller holds f.mu.
func (f *feed) sweepLater() {
	if f.sweeper == nil && !f.closed {
		f.sweeper = f.clk.AfterFunc(Linger, func() { f.sweep(Linger) })
	}
}

// settle waits for the goroutines of a feed that has been closed.
func (f *feed) settle() {
	if f.ctx.Err() != nil {
		_ = f.done.Wait(context.Background(), closePatience)
	}
}

// Flush ends the subscriptions that linger.
func (s Source) Flush() {
	if f, ok := feeds.Load(s); ok {
		f.(*feed).sweep(0)
		f.(*feed).settle()
	}
}

func stop(t clock.Timer) {
	if t != nil {
		t.Stop()
	}
}

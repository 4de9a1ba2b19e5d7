package feed

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

// reconnectPause keeps a connection that fails again and again from spinning.
const reconnectPause = time.Second

// command subscribes to channels or, if leave is set, unsubscribes.
type command struct {
	leave    bool
	alone    bool // it must not be merged with others
	channels []string

	// Set when it is sent:
	due      int // confirmations still to come
	answered clock.Event
}

// write sends the commands, so that no waiter blocks while go-redis connects. It
// waits for each answer: go-redis does not read while it writes, so several commands
// would deadlock an unbuffered connection, such as that of the embedded server.
func (f *feed) write() {
	defer f.done.Set()
	defer f.retire()
	var conn *redis.PubSub
	var helpers []clock.Event
	for c := f.next(); c != nil; c = f.next() {
		first, heard := conn == nil, f.count()
		if conn = f.send(conn, c); first && conn != nil {
			reading := conn
			helpers = append(helpers, f.start(func() { f.read(reading) }))
			if f.followsSentinel() {
				helpers = append(helpers, f.start(func() { f.probe(c.channels[0]) }))
			}
		}
		if c.answered.Wait(f.ctx, max(f.timeout, reconnectPause)) != nil && f.count() == heard {
			f.retire()
		}
	}
	if conn != nil {
		_ = conn.Close() // nothing depends on how it ends
	}
	for _, ended := range helpers {
		_ = ended.Wait(context.Background(), clock.NoLimit)
	}
}

// start runs do in the background, and returns the event of its end.
func (f *feed) start(do func()) clock.Event {
	ended := f.clk.NewEvent()
	f.clk.Go(func() {
		defer ended.Set()
		do()
	})
	return ended
}

// next waits for a command. It returns nil once the feed is closed.
func (f *feed) next() *command {
	for {
		if c := f.take(); c != nil || f.work.Wait(f.ctx, clock.NoLimit) != nil {
			return c
		}
	}
}

func (f *feed) take() *command {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.closed || len(f.pending) == 0 {
		return nil
	}
	c := f.pending[0]
	c.due, c.answered = len(c.channels), f.clk.NewEvent()
	f.sent, f.pending = &c, f.pending[1:]
	return &c
}

// send sends one command, and connects if conn is nil. A failure shows as a
// command without an answer.
func (f *feed) send(conn *redis.PubSub, c *command) *redis.PubSub {
	ctx, cancel := f.clk.WithTimeout(f.ctx, f.timeout)
	defer cancel()
	switch {
	case conn == nil:
		return f.connect(ctx, c.channels)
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
	var failed time.Time
	for f.ctx.Err() == nil {
		received, err := conn.Receive(f.ctx)
		_, reply := errors.AsType[redis.Error](err)
		switch {
		case errors.Is(err, redis.ErrClosed):
			return
		case err == nil:
			f.deliver(received)
		case reply && f.refuse(err):
		default:
			f.interrupt(err, reply)
			if f.clk.Now().Sub(failed) < reconnectPause {
				_ = f.clk.Sleep(f.ctx, reconnectPause)
			}
			failed = f.clk.Now()
		}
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
		if f.sent != nil {
			if f.sent.due--; f.sent.due == 0 {
				f.finish()
			}
		}
	case *redis.Message:
		if t := f.topics[m.Channel]; t != nil {
			t.announce(m.Payload)
		} else if m.Payload == probeMessage {
			f.echo.Notify()
		}
	}
}

// refuse takes an error reply as the answer to the command under way, if there is
// one. One forbidden channel fails a whole command, so its channels are tried singly.
func (f *feed) refuse(err error) (answers bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	c := f.sent
	switch {
	case c == nil:
		return false
	case c.leave:
	case len(c.channels) > 1:
		for i := range c.channels {
			f.pending = slices.Insert(f.pending, i, command{alone: true, channels: c.channels[i : i+1]})
		}
		f.work.Notify()
	case f.topics[c.channels[0]] != nil:
		f.topics[c.channels[0]].refuse(err)
	}
	f.heard++
	f.finish()
	return true
}

// interrupt tells the topics that the connection is lost or, if refused is set, that
// the server has turned down its replacement.
func (f *feed) interrupt(err error, refused bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.finish()
	f.each(func(t *topic) {
		if refused {
			t.refuse(err)
		} else {
			t.setLive(false)
		}
	})
}

// finish lets the next command go. The caller holds f.mu.
func (f *feed) finish() {
	if f.sent != nil {
		f.sent.answered.Set()
		f.sent = nil
	}
}

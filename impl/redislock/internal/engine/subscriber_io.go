package engine

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
)

// reconnectPause keeps a connection that keeps failing from spinning.
const reconnectPause = time.Second

// subCommand is one SUBSCRIBE or UNSUBSCRIBE.
type subCommand struct {
	unsubscribe bool
	alone       bool // it must not be merged with others
	channels    []string

	// Set when it is sent:
	unconfirmed int // confirmations still to come
	answered    clock.Event
}

// write sends the commands, so that no waiter blocks while go-redis connects. It
// waits for each reply: go-redis does not read while it writes, so several commands
// would deadlock an unbuffered connection, such as that of the embedded server.
func (s *subscriber) write() {
	defer s.done.Set()
	defer s.shutDown()
	var conn *redis.PubSub
	var helpers []clock.Event
	for c := s.next(); c != nil; c = s.next() {
		first, received := conn == nil, s.receivedCount()
		conn = s.send(conn, c)
		if first {
			reading := conn
			helpers = append(helpers, lifecycle.Spawn(s.clk, func() { s.read(reading) }))
			if s.followsSentinel() {
				helpers = append(helpers, lifecycle.Spawn(s.clk, func() { s.probe(c.channels[0]) }))
			}
		}
		if c.answered.Wait(s.ctx, max(s.timeout, reconnectPause)) != nil && s.receivedCount() == received {
			s.shutDown()
		}
	}
	if conn != nil {
		_ = conn.Close() // the error changes nothing
	}
	for _, ended := range helpers {
		_ = ended.Wait(context.Background(), clock.NoLimit)
	}
}

// next waits for a command. It returns nil once the subscriber is closed.
func (s *subscriber) next() *subCommand {
	for {
		if c := s.take(); c != nil || s.work.Wait(s.ctx, clock.NoLimit) != nil {
			return c
		}
	}
}

func (s *subscriber) take() *subCommand {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed || len(s.pending) == 0 {
		return nil
	}
	c := s.pending[0]
	c.unconfirmed, c.answered = len(c.channels), s.clk.NewEvent()
	s.sent, s.pending = &c, s.pending[1:]
	return &c
}

// send sends one command, and connects if conn is nil. A failure shows as a
// command without an answer.
func (s *subscriber) send(conn *redis.PubSub, c *subCommand) *redis.PubSub {
	ctx, cancel := s.clk.WithTimeout(s.ctx, s.timeout)
	defer cancel()
	switch {
	case conn == nil:
		return s.rdb.Subscribe(ctx, c.channels...)
	case c.unsubscribe:
		_ = conn.Unsubscribe(ctx, c.channels...)
	default:
		_ = conn.Subscribe(ctx, c.channels...)
	}
	return conn
}

// read dispatches replies and messages. go-redis has often replaced a lost connection by
// the time it reports the error, so only a second error causes a pause.
func (s *subscriber) read(conn *redis.PubSub) {
	defer s.shutDown()
	var failed time.Time
	for s.ctx.Err() == nil {
		received, err := conn.Receive(s.ctx)
		switch {
		case errors.Is(err, redis.ErrClosed):
			return
		case err == nil:
			s.deliver(received)
		case isReply(err) && s.refuse(err):
		default:
			s.interrupt(err)
			if s.clk.Now().Sub(failed) < reconnectPause {
				_ = s.clk.Sleep(s.ctx, reconnectPause)
			}
			failed = s.clk.Now()
		}
	}
}

func (s *subscriber) deliver(received any) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.received++
	switch m := received.(type) {
	case *redis.Subscription:
		if sub := s.subs[m.Channel]; sub != nil && m.Kind == "subscribe" {
			sub.setLive(true)
		}
		if s.sent != nil {
			s.sent.unconfirmed--
			if s.sent.unconfirmed == 0 {
				s.finish()
			}
		}
	case *redis.Message:
		if sub := s.subs[m.Channel]; sub != nil {
			sub.handle(m.Payload)
		} else if m.Payload == probeMessage {
			s.echo.Notify()
		}
	}
}

// refuse treats an error reply as the reply to the command in flight, and reports whether
// there is one. One forbidden channel fails a whole command, so each is retried alone.
func (s *subscriber) refuse(err error) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	c := s.sent
	switch {
	case c == nil:
		return false
	case c.unsubscribe:
	case len(c.channels) > 1:
		for i := range c.channels {
			s.pending = slices.Insert(s.pending, i, subCommand{alone: true, channels: c.channels[i : i+1]})
		}
		s.work.Notify()
	case s.subs[c.channels[0]] != nil:
		s.subs[c.channels[0]].refuse(err)
	}
	s.received++
	s.finish()
	return true
}

// interrupt reports a lost connection to the subscriptions. An error reply means that the
// server has refused the new connection.
func (s *subscriber) interrupt(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.finish()
	s.each(func(sub *subscription) {
		if isReply(err) {
			sub.refuse(err)
		} else {
			sub.setLive(false)
		}
	})
}

// finish lets the writer send the next command. The caller holds s.mu.
func (s *subscriber) finish() {
	if s.sent != nil {
		s.sent.answered.Set()
		s.sent = nil
	}
}

package main

import (
	"context"
	"fmt"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

// A contest is a way to let several clients take one lock over and over.
type contest struct {
	name    string
	clients int
	hold    time.Duration // how long each holds it
	d       time.Duration // how long the contest lasts
	leadIn  time.Duration // how long the clients run before it starts
	// relay makes a client that released the lock stand back until another one has it. Without it the
	// releaser asks again at once, and a library that polls then mostly hands the lock to itself.
	relay bool
	// grace is how long a client may wait for its last grant after the contest. All others have stopped by
	// then, so one that still waits has been forgotten; it is reported as an error.
	grace time.Duration
}

// A grant is one hold of the lock; times are since the start of the run.
type grant struct {
	client    int
	asked     time.Duration // Lock called
	granted   time.Duration // Lock returned
	releasing time.Duration // Unlock called
	released  time.Duration // Unlock returned
}

// contention is a contest under way.
type contention struct {
	contest
	key    string
	start  time.Time
	ended  <-chan struct{} // closed when d has passed
	holder atomic.Int64    // 1 + the client in its hold, 0 for none

	mu         sync.Mutex
	next       chan struct{} // closed at the next grant
	grants     []grant
	violations int
	errors     []error
}

// measureHandoff runs the contest with clients of e.
func measureHandoff(ctx context.Context, srv *server, e entry, contest contest) (*Handoff, error) {
	key := contest.name + "-" + e.name
	defer label(ctx, contest.name, e.name)()
	clients, err := connect(ctx, srv, e, key, contest.clients)
	closeAll := sync.OnceFunc(func() {
		for _, c := range clients {
			c.Close()
		}
	})
	defer closeAll()
	if err != nil {
		return nil, err
	}
	runtime.GC()
	ctx, cancel := context.WithTimeout(ctx, contest.leadIn+contest.d+contest.grace)
	defer cancel()
	run := &contention{contest: contest, key: key, start: time.Now().Add(contest.leadIn), next: make(chan struct{})}
	end, cancelEnd := context.WithDeadline(ctx, run.start.Add(contest.d))
	defer cancelEnd()
	run.ended = end.Done()
	var wg sync.WaitGroup
	for i, c := range clients {
		wg.Go(func() { run.contend(ctx, i, c) })
	}
	counted, countErr := srv.countDuring(ctx, run.start, contest.d)
	done := make(chan struct{})
	go func() { wg.Wait(); close(done) }()
	select {
	case <-done:
	case <-ctx.Done():
		closeAll() // for a library that cannot be cancelled
		select {
		case <-done:
		case <-time.After(contest.grace):
			return nil, fmt.Errorf("clients still wait %v after their connections were closed", contest.grace)
		}
	}
	if countErr != nil {
		return nil, countErr
	}
	return run.result(counted), nil
}

// connect opens n clients and lets each take the lock once, so that connections, scripts
// and parent nodes exist. The caller closes the returned clients, also after an error.
func connect(ctx context.Context, srv *server, e entry, key string, n int) ([]*Client, error) {
	var clients []*Client
	for i := range n {
		c, err := e.open(srv.addr)
		if err == nil {
			clients = append(clients, c)
			err = pairOf(ctx, c, key)()
		}
		if err != nil {
			return clients, fmt.Errorf("client %d: %w", i, err)
		}
	}
	return clients, nil
}

// countDuring returns what the server counts in the period d from start.
func (s *server) countDuring(ctx context.Context, start time.Time, d time.Duration) (counts, error) {
	waitUntil(ctx, start)
	before, err := s.count(ctx)
	if err != nil {
		return nil, err
	}
	waitUntil(ctx, start.Add(d))
	return s.countSince(ctx, before)
}

// waitUntil returns early if ctx ends, which the next request reports.
func waitUntil(ctx context.Context, at time.Time) { _ = clock.Real().Sleep(ctx, time.Until(at)) }

// contend is one client's loop. The grant that ends the loop is released but not counted.
func (r *contention) contend(ctx context.Context, id int, c *Client) {
	for {
		g := grant{client: id, asked: time.Since(r.start)}
		if g.asked >= r.d {
			return
		}
		err := c.Lock(ctx, r.key)
		g.granted = time.Since(r.start)
		if err != nil {
			r.fail(fmt.Errorf("lock: %w", err))
			if ctx.Err() != nil {
				return
			}
			time.Sleep(time.Millisecond)
			continue
		}
		turn := r.enter(id)
		time.Sleep(r.hold)
		r.holder.CompareAndSwap(int64(id)+1, 0)
		g.releasing = time.Since(r.start)
		err = c.Unlock(ctx)
		g.released = time.Since(r.start)
		if err != nil {
			r.fail(fmt.Errorf("unlock: %w", err))
		}
		if 0 <= g.granted && g.granted < r.d {
			r.mu.Lock()
			r.grants = append(r.grants, g)
			r.mu.Unlock()
		}
		if r.relay {
			select {
			case <-turn:
			case <-r.ended:
			}
		}
	}
}

// enter notes that client id has the lock and returns a channel that is closed at the next grant.
func (r *contention) enter(id int) <-chan struct{} {
	alone := r.holder.CompareAndSwap(0, int64(id)+1)
	r.mu.Lock()
	defer r.mu.Unlock()
	if !alone {
		r.violations++
	}
	close(r.next)
	r.next = make(chan struct{})
	return r.next
}

func (r *contention) fail(err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.errors = append(r.errors, err)
}

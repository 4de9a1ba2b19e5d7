package zkconn

import (
	"maps"
	"sync"
	"sync/atomic"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

// sessions tracks the client's current session.
type sessions struct {
	ready    clock.Event // set by the first session
	traffic  traffic
	ensemble atomic.Bool
	lastZxid atomic.Int64 // of the latest answer; 0 after an expiry

	mu        sync.Mutex
	current   Session
	closed    bool
	listeners map[*func(int64)]struct{}
}

func newSessions(clk clock.Clock) *sessions {
	return &sessions{ready: clk.NewEvent(), traffic: traffic{clk: clk}, listeners: make(map[*func(int64)]struct{})}
}

func (s *sessions) get() Session {
	s.mu.Lock()
	defer s.mu.Unlock()
	current := s.current
	if current.ID != 0 && s.ensemble.Load() {
		current.traffic = &s.traffic
	}
	return current
}

// opened takes the server's answer to a handshake: the same session, a new one, or none
// if the previous one has expired. See [Conn] for a session whose timeout shrinks.
func (s *sessions) opened(next Session) {
	s.mu.Lock()
	if s.closed && next.ID != 0 {
		s.mu.Unlock()
		return
	}
	ended := s.current.ID
	if ended == next.ID && next.Timeout >= s.current.Timeout {
		ended = 0
	}
	s.current = next
	listeners := maps.Clone(s.listeners)
	s.mu.Unlock()

	if ended != 0 {
		for f := range listeners {
			(*f)(ended)
		}
	}
	if next.ID != 0 {
		s.ready.Set()
	}
}

// close ends the current session for good: a handshake that is under way cannot bring it back.
func (s *sessions) close() {
	s.mu.Lock()
	s.closed = true
	s.mu.Unlock()
	s.opened(Session{})
}

func (s *sessions) listen(f func(int64)) (stop func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.listeners[&f] = struct{}{}
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		delete(s.listeners, &f)
	}
}

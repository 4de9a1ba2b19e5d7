package zk

import (
	"sync/atomic"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
)

// Action is a fault's effect on a request.
type Action int

const (
	// Pass executes the request.
	Pass Action = iota
	// CutBefore closes the connection instead: the request is lost.
	CutBefore
	// CutAfter executes the request and then closes the connection: the reply is lost.
	CutAfter
)

// Fault chooses the Action for every request, pings included. It is called concurrently.
type Fault func(session int64, req state.Request) Action

// SetFault replaces the server's fault. Nil lets every request pass.
func (s *Server) SetFault(f Fault) { s.fault.Store(&f) }

// Once returns a fault for the next request of kind op only, alone or in a multi.
func Once(op state.Op, a Action) Fault {
	var struck atomic.Bool
	return func(_ int64, req state.Request) Action {
		if req.Has(op) && struck.CompareAndSwap(false, true) {
			return a
		}
		return Pass
	}
}

func (s *Server) faultFor(session int64, req state.Request) Action {
	if f := s.fault.Load(); f != nil && *f != nil {
		return (*f)(session, req)
	}
	return Pass
}

package zkstore

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
	"github.com/lockstep-sim/lockstep/sim/store/ledger"
)

// asOperator runs work in a session of its own, which takes no time.
func (s *Store) asOperator(work func(do func(state.Request) state.Code) error) error {
	link := &connection{peer: &peer{store: s}, node: s.nodes[0]}
	r, err := s.machine.Connect(state.ConnectRequest{Timeout: minTimeout}, link)
	if err != nil {
		return err
	}
	link.session = r.Session
	do := func(req state.Request) state.Code { return link.do(req).Code }
	err = work(do)
	do(state.Request{Op: state.OpCloseSession})
	s.pushes = slices.DeleteFunc(s.pushes, func(p push) bool { return p.to == link })
	return err
}

// Prepare creates the parent nodes of the locks' queues and their ancestors, as earlier use
// would have, and sets their next sequence number. It is no part of the timeline.
func (s *Store) Prepare(queues []string, sequence int32) error {
	return s.asOperator(func(do func(state.Request) state.Code) error {
		do(state.Request{Op: state.OpCreate, Path: s.cfg.Base, ACL: state.WorldACL()})
		for _, p := range queues {
			for i, c := range p {
				if c == '/' && i > 0 && p[:i] != s.cfg.Base {
					do(state.Request{Op: state.OpCreate, Path: p[:i], ACL: state.WorldACL()})
				}
			}
			if do(state.Request{Op: state.OpCreate, Path: p, ACL: state.WorldACL()}) == state.OK && sequence != 0 {
				if err := s.machine.SetCounter(p, sequence); err != nil {
					return err
				}
			}
		}
		return nil
	})
}

// Remove deletes the node of a lock's holder, as an operator does. Watches fire,
// and the holder's session lives on. A server without a majority does nothing.
// The lock is a name, or the path of a queue or a node as the record shows it.
func (n *Node) Remove(lock string) {
	if !n.serving() {
		return
	}
	s, holder := n.store, ""
	for p, e := range s.entries {
		named := e.lock == lock || e.change.Key == lock || strings.HasPrefix(e.change.Key, strings.TrimSuffix(lock, "/")+"/")
		if named && (holder == "" || e.czxid < s.entries[holder].czxid) {
			holder = p
		}
	}
	if holder != "" {
		_ = s.asOperator(func(do func(state.Request) state.Code) error { // a serving server takes every session
			do(state.Request{Op: state.OpDelete, Path: holder, Version: state.AnyVersion})
			return nil
		})
	}
	e := ledger.Removal(n.Name(), lock, s.changes)
	s.fired(&e)
	s.rec.Add(e)
	s.flush()
}

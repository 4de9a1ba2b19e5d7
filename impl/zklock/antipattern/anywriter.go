package antipattern

import (
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/impl/zklock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// AnyWriter is a WRONG read-write lock: a reader waits for any writer in the queue,
// even one that came later. That writer waits for the reader, so neither gets in
// (python-zk/kazoo issue 649). Instead: wait only for nodes with a lower number.
//
// As a lock.Locker it grants leases for writing.
type AnyWriter struct{ mutex }

// NewAnyWriter takes the arguments of zklock.NewReadWrite.
func NewAnyWriter(conn zkconn.Conn, cfg zklock.Config) (*AnyWriter, error) {
	return newLock[AnyWriter](conn, cfg, func(s *engine.Spec) { s.Kind, s.Turn = engine.Write, engine.Writer{} })
}

// Reader grants leases for reading.
func (l *AnyWriter) Reader() lock.Locker {
	return mutex{l.engine, engine.NewSpec(engine.Read, wholeQueue{})}
}

// Writer grants leases for writing.
func (l *AnyWriter) Writer() lock.Locker { return l.mutex }

type wholeQueue struct{ engine.Reader }

// Next makes the mistake: it searches from the end of the queue, not from its own node.
func (w wholeQueue) Next(q []engine.Entry, _ int, passed map[string]bool) engine.Step {
	return w.Reader.Next(q, len(q), passed)
}

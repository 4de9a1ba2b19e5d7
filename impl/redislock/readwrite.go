package redislock

import (
	"cmp"
	"errors"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/engine"
)

// ErrUpgrade is returned when a reader asks for the write lock, because two readers that
// did so would deadlock. It is also lock.ErrInvalid. Release the read lease first, and
// expect that another writer may get in between.
var ErrUpgrade = engine.ErrUpgrade

// ReadWrite grants every key to one writer or to any number of readers. lock.WithOwner
// names the owner. A writer may also take the read lock, and downgrades without a gap by
// then releasing the write lease. An upgrade is [ErrUpgrade].
//
// Each lease expires independently: a short one does not shorten another, and the renewals
// of other readers do not keep a dead reader's alive. Only write leases have tokens, with
// Config.Fencing.
//
// By default a reader never waits for a writer that is only waiting, so readers that
// overlap can keep a writer out for ever. With Config.PreferWriters new readers wait
// until no writer holds the lock or waits for it; writers that overlap then keep the
// readers out. A reader that asks again must name its owner, or it waits behind a writer
// that waits for it. A waiting writer sends a heartbeat every Config.Poll, here 1 s
// by default, and a dead one delays readers for three times that. Processes with and
// without the option exclude each other, but readers without it still overtake.
type ReadWrite struct{ read, write locker }

// NewReadWrite returns a read-write lock. It sends nothing. An invalid setting is lock.ErrInvalid.
func NewReadWrite(rdb Client, cfg Config) (*ReadWrite, error) {
	conn := engine.NewConn(rdb, cfg.Clock)
	var writerTTL time.Duration
	writeCfg := cfg
	if cfg.PreferWriters {
		writeCfg.Poll = cmp.Or(cfg.Poll, heartbeatEvery)
		writerTTL = max(heartbeatLimit*writeCfg.Poll, time.Millisecond)
	}
	read, err := engine.New(engine.Kind{
		Protocol:  engine.ReadWrite{Conn: conn, Mode: engine.Reading, WriterTTL: writerTTL},
		Waiting:   engine.WakesWriters,
		Needs:     holdsInSet,
		Reentrant: true,
	}, engine.Config(cfg), conn)
	if err != nil {
		return nil, err
	}
	write, err := engine.New(engine.Kind{
		Protocol:      engine.ReadWrite{Conn: conn, Mode: engine.Writing, Fencing: cfg.Fencing, WriterTTL: writerTTL},
		Waiting:       engine.InQueue,
		Capacity:      engine.Capacity{Permits: 1, Sets: engine.HoldSets},
		Needs:         holdsInSet,
		Reentrant:     true,
		GrantEnqueues: cfg.PreferWriters,
	}, engine.Config(writeCfg), conn)
	if err != nil {
		return nil, err
	}
	return &ReadWrite{read: locker{read}, write: locker{write}}, nil
}

// Reader returns the read lock. Its leases implement lock.Renewer.
func (rw *ReadWrite) Reader() lock.Locker { return rw.read }

// Writer returns the write lock. Its leases implement lock.Renewer.
func (rw *ReadWrite) Writer() lock.Locker { return rw.write }

// Close closes both locks; see [Mutex.Close].
func (rw *ReadWrite) Close() error { return errors.Join(rw.write.Close(), rw.read.Close()) }

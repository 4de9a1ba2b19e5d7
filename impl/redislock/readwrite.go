package redislock

import (
	"cmp"
	"errors"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/line"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/readwrite"
)

// ErrUpgrade is returned to an owner that holds a key for reading and asks to
// write: two readers doing so would wait for each other for ever. It is also
// lock.ErrInvalid. Release the lease to read first, and expect that another
// writer comes in between.
var ErrUpgrade = readwrite.ErrUpgrade

// ReadWrite grants every key to one owner that writes, or to any number that
// read. An owner that writes may also read, and by releasing the lease to write
// becomes a reader without a gap; the other way round is [ErrUpgrade].
// lock.WithOwner says who asks.
//
// Every lease ends on its own: one that was granted for a shorter time does not
// shorten another, and a reader that dies does not go on as long as other readers
// renew theirs. Leases to write have tokens, if Config.Fencing is set; those to
// read have none.
//
// By default a reader never waits for a writer that is only waiting, so readers that
// overlap can keep a writer out for ever. With Config.PreferWriters new readers wait
// until no writer holds the lock or waits for it; writers that overlap then keep the
// readers out. A reader that asks again must name its owner, or it waits behind a writer
// that waits for it. A waiting writer shows that it is alive every Config.Poll, here 1 s
// by default, and a dead one delays readers for three times that. Processes with and
// without the option exclude each other, but readers without it still overtake.
type ReadWrite struct{ read, write locker }

// NewReadWrite makes a read-write lock. It sends nothing. A setting that cannot
// work is lock.ErrInvalid.
func NewReadWrite(rdb Client, cfg Config) (*ReadWrite, error) {
	conn := engine.NewConn(rdb, cfg.Clock)
	var precedence time.Duration
	writeCfg := cfg
	if cfg.PreferWriters {
		writeCfg.Poll = cmp.Or(cfg.Poll, fairPoll)
		precedence = max(signsOfLife*writeCfg.Poll, time.Millisecond)
	}
	read, err := newLocker(rdb, readwrite.Protocol{Conn: conn, Mode: readwrite.Reading, Precedence: precedence}, cfg)
	if err != nil {
		return nil, err
	}
	write, err := newLocker(rdb, readwrite.Protocol{Conn: conn, Mode: readwrite.Writing, Fencing: cfg.Fencing, Precedence: precedence}, writeCfg)
	if err != nil {
		return nil, err
	}
	read.engine.Reentrant, write.engine.Reentrant = true, true
	read.engine.Line, read.engine.Calls = nil, true // readers enter together, so all of them wake
	write.engine.Queued = cfg.PreferWriters
	write.engine.Line = line.Line{Conn: conn, Permits: 1, Keys: readwrite.Sets}
	return &ReadWrite{read: read, write: write}, nil
}

// Reader is the lock for reading. Its leases implement lock.Renewer.
func (rw *ReadWrite) Reader() lock.Locker { return rw.read }

// Writer is the lock for writing. Its leases implement lock.Renewer.
func (rw *ReadWrite) Writer() lock.Locker { return rw.write }

// Close closes the lock for reading and the lock for writing; see [Mutex.Close].
func (rw *ReadWrite) Close() error { return errors.Join(rw.write.Close(), rw.read.Close()) }

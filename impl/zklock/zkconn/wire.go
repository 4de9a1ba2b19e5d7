package zkconn

import (
	"bufio"
	"context"
	"encoding/binary"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

// holdLimit is how long answers are held back at most. A quarter of the session
// timeout applies where that is shorter: the client gives a connection up that is
// silent for two thirds.
const holdLimit = 500 * time.Millisecond

// wire is a connection of the client that makes up for its gaps.
//
// The client agrees with the server on the session timeout and tells nobody what
// it has agreed on; so the wire reads along. It also records the traffic for
// [Session.Lag], and the zxids for [Client.Create].
//
// When it comes back over a new connection, the client sets its watches anew and
// says which transaction it has seen last. It reads that number while answers to
// other requests change it already, without a lock. After an answer that is
// faster the server believes that the client knows what happened while it was
// away, and an event is lost. So the wire holds answers back until the request
// for the watches is written.
type wire struct {
	net.Conn
	reader   *bufio.Reader // saves the client's second system call for each frame
	sessions *sessions
	creates  *creates
	dialled  time.Time
	silence  *silence
	// watching reports whether the client has watches to set anew.
	watching func() bool

	established atomic.Bool   // the handshake is over
	in          frames        // what was read
	limit       time.Duration // of the wait before an answer
	written     clock.Signal

	mu      sync.Mutex
	holding bool
	free    int // answers to authentication, which comes before the watches
}

func newWire(nc net.Conn, cfg Config, s *sessions, c *creates, watching func() bool) *wire {
	c.restart()
	return &wire{
		Conn: nc, reader: bufio.NewReader(nc), sessions: s, creates: c, watching: watching,
		dialled: cfg.Clock.Now(), written: cfg.Clock.NewSignal(),
		silence: newSilence(cfg.SessionTimeout, func() { _ = nc.Close() }),
	}
}

// Read implements net.Conn. The client never reads beyond the end of a frame.
func (w *wire) Read(p []byte) (int, error) {
	if w.in.between() {
		w.hold()
	}
	n, err := w.reader.Read(p)
	before := w.in.complete
	w.in.follow(p[:n])
	switch {
	case w.in.complete == before:
	case before == 0:
		w.handshake()
	default:
		w.received(w.in.content)
	}
	return n, err
}

// received takes the content of a frame after the handshake.
func (w *wire) received(content []byte) {
	id := xidOf(content)
	if id == eventXid {
		return
	}
	w.sessions.traffic.answered()
	if id != pingXid {
		w.silence.answered()
		w.creates.answered(id, content)
	}
}

// handshake takes the session from the first frame: a version (4 bytes), the
// timeout in milliseconds (4), the id (8) and a password.
func (w *wire) handshake() {
	w.established.Store(true)
	first := w.in.content
	if len(first) < headerSize {
		return // the client will refuse it
	}
	s := Session{
		Timeout: time.Duration(binary.BigEndian.Uint32(first[4:])) * time.Millisecond,
		ID:      int64(binary.BigEndian.Uint64(first[8:])),
	}
	w.limit = min(holdLimit, s.Timeout/4)
	w.mu.Lock()
	w.holding = w.watching()
	w.mu.Unlock()
	if s.ID == 0 {
		_ = w.Close() // the client leaks the connection that reports an expiry
	} else {
		w.sessions.traffic.restart(w.dialled, s.Timeout)
	}
	w.sessions.opened(s)
	w.silence.established(func() time.Duration { return w.sessions.get().answerLimit() })
}

// hold waits until the next answer may be read.
func (w *wire) hold() {
	for w.held() {
		if w.written.Wait(context.Background(), w.limit) != nil {
			w.release()
		}
	}
}

func (w *wire) held() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.holding && w.free > 0 {
		w.free--
		return false
	}
	return w.holding
}

func (w *wire) release() {
	w.mu.Lock()
	w.holding = false
	w.mu.Unlock()
	w.written.Notify()
}

// Write implements net.Conn. The client writes each frame in one call.
func (w *wire) Write(p []byte) (int, error) {
	w.sessions.traffic.sending()
	if !w.established.Load() || len(p) < 12 {
		return w.Conn.Write(p) // the handshake
	}
	id, kind := xidOf(p[4:]), binary.BigEndian.Uint32(p[8:])
	if id != pingXid {
		w.silence.sending()
	}
	if kind == create {
		w.creates.sending(id)
	}
	n, err := w.Conn.Write(p)
	if err == nil {
		w.wrote(kind)
	}
	return n, err
}

func (w *wire) wrote(kind uint32) {
	switch kind {
	case setAuth:
		w.mu.Lock()
		w.free++
		w.mu.Unlock()
		w.written.Notify()
	case setWatches:
		w.release()
	}
}

// Close implements net.Conn.
func (w *wire) Close() error {
	w.silence.stop()
	w.release()
	return w.Conn.Close()
}

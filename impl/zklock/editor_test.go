package zklock_test

import (
	"encoding/binary"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk/jute"
	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// editor changes the frames of one client. A frame begins with its length. In a
// request the number and the kind follow, in an answer the number, a zxid and the code.
type editor struct {
	maxTimeout atomic.Uint32 // in ms, lowers the session timeout of a handshake

	mu      sync.Mutex
	op      state.Op
	code    int32 // the answer to requests of kind op; 0 for the server's own
	applied bool  // they are carried out all the same
	struck  map[string]int32
}

func (e *editor) answer(op state.Op, code int32, applied bool) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.op, e.code, e.applied = op, code, applied
}

func (e *editor) request(frame []byte, first bool) bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	if first {
		if limit := e.maxTimeout.Load(); limit > 0 {
			binary.BigEndian.PutUint32(frame[16:], limit)
		}
		return true
	}
	if _, req, _ := jute.ReadRequest(frame[4:]); e.code != 0 && req.Has(e.op) {
		e.struck[string(frame[4:8])] = e.code
		if !e.applied {
			binary.BigEndian.PutUint32(frame[8:], 999) // unknown to the server
		}
	}
	return true
}

func (e *editor) reply(frame []byte, first bool) bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	if code := e.struck[string(frame[4:8])]; code != 0 && !first {
		binary.BigEndian.PutUint32(frame[16:], uint32(code))
	}
	return true
}

// filter may change a frame, and reports whether to pass it on. The first is the handshake.
type filter func(frame []byte, first bool) bool

// proxy returns the client's end of a filtered connection to server.
func proxy(server net.Conn, request, reply filter) net.Conn {
	near, far := net.Pipe()
	go relay(far, server, request)
	go relay(server, far, reply)
	return near
}

func relay(from, to net.Conn, passes filter) {
	defer to.Close()
	for first := true; ; first = false {
		frame := make([]byte, 4)
		if _, err := io.ReadFull(from, frame); err != nil {
			return
		}
		frame = append(frame, make([]byte, binary.BigEndian.Uint32(frame))...)
		if _, err := io.ReadFull(from, frame[4:]); err != nil {
			return
		}
		if passes(frame, first) {
			_, _ = to.Write(frame) // the other direction notices the end
		}
	}
}

// edited returns a process whose frames pass an editor. It has used the key k before.
func (w world) edited() (process, *editor) {
	e := &editor{}
	return w.editedBy(e), e
}

func (w world) editedBy(e *editor) process {
	e.struck = map[string]int32{}
	link := w.srv.NewLink()
	conn := must(zkconn.Dial(w.Context(), zkconn.Config{
		Servers: []string{"127.0.0.1"}, SessionTimeout: sessionTimeout,
		Dialer: func(network, address string, timeout time.Duration) (net.Conn, error) {
			server, err := link.Dial(network, address, timeout)
			if err != nil {
				return nil, err
			}
			return proxy(server, e.request, e.reply), nil
		},
	}))
	w.Cleanup(conn.Close)
	p := process{must(zklock.New(conn, zklock.Config{})), conn, link}
	w.Cleanup(func() { _ = p.Close() })
	w.release(w.acquire(p, "k"))
	return p
}

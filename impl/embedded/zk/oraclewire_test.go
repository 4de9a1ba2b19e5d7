package zk_test

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"net"
	"slices"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk"
	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
)

// wireCalls use requests that the Go client cannot send.
var wireCalls = map[string]func(a, b *wireSession){
	"containers": func(a, b *wireSession) {
		a.create(state.OpCreateContainer, "/unused", state.Container)
		a.create(state.OpCreateContainer, "/unused", state.Container)
		a.create(state.OpCreateContainer, "/no/parent", state.Container)
		a.create(state.OpCreateContainer, "/busy", state.Container)
		a.create(state.OpCreate, "/busy/x", state.Persistent)
		a.create(state.OpCreate, "/plain", state.Container)
		a.create(state.OpCreateContainer, "/outer", state.Ephemeral) // the operation overrides the flag
		a.call(state.OpMulti, slices.Concat([]any{state.OpCreateContainer, false, int32(-1), "/outer/inner", ""},
			world, []any{state.Container, state.OpError, true, int32(-1)})...)
		b.create(state.OpCreate, "/plain/x", state.Ephemeral)
		b.create(state.OpCreate, "/outer/inner/x", state.Ephemeral)
		a.call(state.OpExists, "/outer", true)
		b.call(state.OpCloseSession)
		a.next() // the deletion of /outer
		for _, path := range []string{"/unused", "/busy", "/plain", "/outer"} {
			a.call(state.OpExists, path, false)
		}
	},
	"watches of an earlier connection": func(a, b *wireSession) {
		none, one := int32(0), int32(1)
		b.create(state.OpCreate, "/p", state.Persistent)
		a.call(state.OpSetWatches2, int64(0), one, "/gone", none, none, one, "/p", one, "/r")
		for _, path := range []string{"/p/x", "/p/y", "/p/x/y", "/r", "/r/x", "/r/x/y", "/rx"} {
			b.create(state.OpCreate, path, state.Persistent)
		}
		a.call(state.OpSync, "/")
	},
	"unknown kinds of watch": func(a, _ *wireSession) {
		for _, op := range []state.Op{state.OpAddWatch, state.OpCheckWatches, state.OpRemoveWatches} {
			a.call(op, "/", int32(9))
		}
	},
	"random watches": func(a, b *wireSession) {
		r := rand.New(rand.NewPCG(1, 1))
		for range 2000 {
			[]*wireSession{a, b}[r.IntN(2)].randomCall(r)
		}
	},
}

func TestServer_framesMatchRealServer(t *testing.T) {
	t.Setenv("JAVA_TOOL_OPTIONS", "-Dznode.container.checkIntervalMs=50")
	oracle, own := realServer(t), listen(t, zk.Options{ContainerCheck: 50 * time.Millisecond})
	for name, run := range wireCalls {
		t.Run(name, func(t *testing.T) {
			play := func(addr string) (lines []string) {
				run(openWire(t, addr, &lines), openWire(t, addr, &lines))
				return lines
			}
			compare(t, play(own.Addr()), play(oracle))
		})
	}
}

// wireSession records the frames that it receives, without zxids and times.
type wireSession struct {
	rawClient
	lines *[]string
}

func openWire(t *testing.T, addr string, lines *[]string) *wireSession {
	nc, err := net.Dial("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = nc.Close() })
	s := &wireSession{rawClient{t, nc}, lines}
	s.connect()
	return s
}

// next records an event and returns nil, or returns the code and body of an answer.
func (s *wireSession) next() []byte {
	frame := s.receive()
	if frame == nil {
		s.t.Fatal("the server hung up")
	}
	if xid := int32(binary.BigEndian.Uint32(frame)); xid != -1 {
		return frame[12:]
	}
	*s.lines = append(*s.lines, fmt.Sprintf("event %q", frame[12:]))
	return nil
}

// call sends a request and records all frames up to its answer.
func (s *wireSession) call(op state.Op, values ...any) {
	s.send(fields(append([]any{int32(1), op}, values...)...))
	var answer []byte
	for answer == nil {
		answer = s.next()
	}
	maskStat(op, answer)
	*s.lines = append(*s.lines, fmt.Sprintf("%d %v: %x", op, values, answer))
}

// maskStat clears the zxids and times in the stat that ends an answer. In these
// tests, all answers without a stat are shorter than one.
func maskStat(op state.Op, answer []byte) {
	const statSize, multiEndSize = 68, 9
	start := len(answer) - statSize
	if op == state.OpMulti {
		start -= multiEndSize
	}
	if start >= 0 {
		clear(answer[start:][:32])
		clear(answer[start:][60:statSize])
	}
}

func (s *wireSession) create(op state.Op, path string, flags int32) {
	s.call(op, slices.Concat([]any{path, ""}, world, []any{flags})...)
}

func (s *wireSession) randomCall(r *rand.Rand) {
	path := []string{"/w", "/w/a", "/w/a/b", "/wx"}[r.IntN(4)]
	watched := []string{path, path, path, "/"}[r.IntN(4)]
	switch r.IntN(10) {
	case 0:
		s.create(state.OpCreate, path, state.Persistent)
	case 1:
		s.call(state.OpDelete, path, state.AnyVersion)
	case 2:
		s.call(state.OpSetData, path, "x", state.AnyVersion)
	case 3:
		s.call(state.OpExists, path, true)
	case 4:
		s.call(state.OpGetChildren, path, true)
	case 5, 6:
		s.call(state.OpAddWatch, watched, r.Int32N(2))
	case 7:
		s.call(state.OpCheckWatches, watched, 1+r.Int32N(3))
	default:
		s.call(state.OpRemoveWatches, watched, 1+r.Int32N(3))
	}
}

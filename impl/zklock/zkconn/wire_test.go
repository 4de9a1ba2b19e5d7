package zkconn

import (
	"bytes"
	"encoding/binary"
	"io"
	"net"
	"slices"
	"sync/atomic"
	"testing"
	"testing/iotest"
	"testing/synctest"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/embedded/zk"
)

// frameOf encodes a frame of fixed-size fields.
func frameOf(fields ...any) []byte {
	var content []byte
	for _, f := range fields {
		content, _ = binary.Append(content, binary.BigEndian, f)
	}
	return append(binary.BigEndian.AppendUint32(nil, uint32(len(content))), content...)
}

func handshakeRequest(zxid int64) []byte  { return frameOf(int32(0), zxid) }
func setWatchesRequest(zxid int64) []byte { return frameOf(xid(1), int32(setWatches), zxid) }
func answerWith(zxid int64) []byte        { return frameOf(xid(1), zxid, int32(0)) }

// ends is a wire and the server's end of its connection.
type ends struct {
	*testing.T
	client *wire
	server net.Conn
}

// connectTo makes a handshake that grants the session id, and checks the zxid in it.
func connectTo(t *testing.T, s *sessions, id, wantZxid int64) ends {
	t.Helper()
	client, server := net.Pipe()
	l := ends{t, newWire(client, clock.Real(), minHandshake, s, newCreates()), server}
	t.Cleanup(func() { _ = l.client.Close() })
	l.pass(l.client, l.server, handshakeRequest(0), handshakeRequest(wantZxid))
	granted := frameOf(int32(0), int32(time.Minute.Milliseconds()), id)
	l.pass(l.server, l.client, granted, granted)
	return l
}

// pass sends a frame and compares what arrives.
func (l ends) pass(from io.Writer, to io.Reader, sent, want []byte) {
	l.Helper()
	go func() { _, _ = from.Write(sent) }()
	got := make([]byte, len(want))
	if _, err := io.ReadFull(to, got); err != nil || !bytes.Equal(got, want) {
		l.Errorf("received %x, %v; want %x", got, err, want)
	}
}

func TestWire_keepsTheZxidForTheClient(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSessions(clock.Real())
		first := connectTo(t, s, 1, 0)
		first.pass(first.server, first.client, answerWith(7), answerWith(0))
		first.pass(first.client, first.server, setWatchesRequest(0), setWatchesRequest(7))

		// An answer overtakes the watches. They must still name the zxid from before the gap.
		second := connectTo(t, s, 1, 7)
		second.pass(second.server, second.client, answerWith(9), answerWith(0))
		second.pass(second.client, second.server, setWatchesRequest(0), setWatchesRequest(7))

		const expired = 0
		connectTo(t, s, expired, 9)
		connectTo(t, s, 2, 0)
	})
}

func TestWire_failedWriteEndsTheConnection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := connectTo(t, newSessions(clock.Real()), 1, 0)
		_ = l.client.SetWriteDeadline(time.Now().Add(time.Second))
		request := setWatchesRequest(0)
		if n, err := l.client.Write(request); n != len(request) || err != nil {
			t.Errorf("Write returned %d, %v; the client must learn of the failure only by reading", n, err)
		}
		_ = l.server.SetReadDeadline(time.Now().Add(time.Second))
		if _, err := l.server.Read(make([]byte, 4)); err != io.EOF {
			t.Errorf("the server read %v, want the end of the connection", err)
		}
	})
}

func TestWatchChildren_acrossConnections(t *testing.T) {
	inBubble(t, func(t *testing.T, srv *zk.Server, link *zk.Link, c *Client) {
		ctx := t.Context()
		other, err := Dial(ctx, Config{Servers: []string{"127.0.0.1"}, Dialer: srv.Dial})
		if err != nil {
			t.Fatal(err)
		}
		defer other.Close()
		var quiet, changed atomic.Int32
		for path, events := range map[string]*atomic.Int32{"/quiet": &quiet, "/changed": &changed} {
			if _, err := c.Create(ctx, path, Persistent); err != nil {
				t.Fatal(err)
			}
			if _, _, err := c.WatchChildren(ctx, path, func() { events.Add(1) }); err != nil {
				t.Fatal(err)
			}
		}
		link.Cut()
		if _, err := other.Create(ctx, "/changed/child", Persistent); err != nil {
			t.Fatal(err)
		}
		time.Sleep(2 * time.Second) // the client reconnects within one
		synctest.Wait()
		if quiet.Load() != 0 || changed.Load() != 1 {
			t.Errorf("%d events for the quiet node and %d for the changed one, want 0 and 1", quiet.Load(), changed.Load())
		}
	})
}

func TestReadFrame_inPieces(t *testing.T) {
	r := iotest.OneByteReader(bytes.NewReader(slices.Concat(frameOf([]byte("abc")), frameOf(), frameOf([]byte("de"))[:5])))
	var buf bytes.Buffer
	for _, want := range []string{"abc", ""} {
		if got, err := readFrame(r, &buf); string(got) != want || err != nil {
			t.Errorf("read %q, %v; want %q", got, err, want)
		}
		buf.Reset()
	}
	if _, err := readFrame(r, &buf); err == nil || buf.Len() != 0 {
		t.Errorf("a frame that is cut short gave %v and left %d bytes", err, buf.Len())
	}
}

// The client authenticates again after each handshake, which the server does not count as a sign of life.
func TestLag_ignoresAuthentication(t *testing.T) {
	for kind, want := range map[int32]time.Duration{create: 20 * time.Second, setAuth: 30 * time.Second} {
		synctest.Test(t, func(t *testing.T) {
			s := newSessions(clock.Real())
			s.ensemble.Store(true)
			l := connectTo(t, s, 7, 0)
			time.Sleep(10 * time.Second)
			request := frameOf(xid(1), kind, int32(0))
			l.pass(l.client, l.server, request, request)
			l.pass(l.server, l.client, answerWith(0), answerWith(0))
			time.Sleep(20 * time.Second)
			if got := s.get().Lag(0); got != want {
				t.Errorf("after a request of kind %d, Lag = %v, want %v", kind, got, want)
			}
		})
	}
}

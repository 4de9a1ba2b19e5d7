package plaintest

import (
	"encoding/binary"
	"fmt"
	"io"
	"log"
	"net"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"

	zkd "github.com/lockstep-sim/lockstep/impl/embedded/zk"
	"github.com/lockstep-sim/lockstep/impl/embedded/zk/jute"
	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
	"github.com/lockstep-sim/lockstep/impl/plain/onzookeeper"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// zkBase is the parent of all queues.
const zkBase = "/locks/"

func connectZooKeeper(addr string, dial zk.Dialer, timeout time.Duration) (*zk.Conn, error) {
	conn, _, err := zk.Connect([]string{addr}, timeout, zk.WithDialer(dial), zk.WithLogger(log.New(io.Discard, "", 0)))
	return conn, err
}

func embeddedZooKeeper(t *testing.T) server {
	s := zkd.InMemory(zkd.Options{ExactExpiry: true})
	t.Cleanup(func() { closeZooKeeper(s) })
	out := zooKeeperServer(t, "127.0.0.1:0", s.Dial) // Dial ignores the address
	out.expire = func(key string) error {
		nodes := slices.DeleteFunc(s.Machine().Ephemerals(), func(n state.SessionNode) bool {
			return path.Dir(n.Path) != zkBase+key
		})
		first := slices.MinFunc(nodes, func(a, b state.SessionNode) int { return strings.Compare(a.Path, b.Path) })
		s.Machine().ExpireSession(first.Owner)
		return nil
	}
	return out
}

// closeZooKeeper needs virtual time.
func closeZooKeeper(s *zkd.Server) {
	s.Close()
	time.Sleep(time.Minute) // a closed client may still be between two attempts to connect
}

func realZooKeeper(t *testing.T) server {
	return zooKeeperServer(t, realserver.ZooKeeper(t).Addr(), net.DialTimeout)
}

func zooKeeperServer(t *testing.T, addr string, dial zk.Dialer) server {
	admin, err := connectZooKeeper(addr, dial, time.Minute)
	must(t, err)
	t.Cleanup(admin.Close)
	// The simulator begins with a queue, and with as many transactions as these, so tokens agree.
	for _, node := range []string{path.Clean(zkBase), zkBase + storyKey, "/padding"} {
		_, err = admin.Create(node, nil, zk.FlagPersistent, zk.WorldACL(zk.PermAll))
		must(t, err)
	}
	return server{
		connect: func(file string, w *wire) client {
			connect := func(timeout time.Duration) (*zk.Conn, error) {
				if w == nil {
					return connectZooKeeper(addr, dial, timeout)
				}
				conn, err := connectZooKeeper(addr, w.zooKeeperDialer(dial), timeout)
				if file == "abandoned-node" && err == nil {
					t.Cleanup(conn.Close)
				}
				return conn, err
			}
			return func(s settings) do {
				if s.Key != "" {
					s.Key = zkBase + s.Key
				}
				return onzookeeperFile(file, onzookeeper.Lock{Connect: connect, Key: s.Key, TTL: s.TTL, Wait: s.Wait})
			}
		},
		removeQueue: func(key string) error { return admin.Delete(zkBase+key, -1) },
		remove: func(key string) error {
			queue, _, err := admin.Children(zkBase + key)
			if err != nil {
				return err
			}
			return admin.Delete(zkBase+key+"/"+slices.Min(queue), -1)
		},
	}
}

// zooKeeperDialer returns a dialer whose connections pass through w. Like the simulator, it
// records neither pings nor the start and end of a session.
func (w *wire) zooKeeperDialer(dial zk.Dialer) zk.Dialer {
	return func(network, addr string, timeout time.Duration) (net.Conn, error) {
		if w.isCut() {
			return nil, zkd.ErrUnreachable
		}
		far, err := dial(network, addr, timeout)
		if err != nil {
			return nil, err
		}
		conn, near := net.Pipe()
		var pending sync.Map // from a request's number to the function that takes its reply
		go w.relay(near, far, func(frame []byte) {
			xid, r, _ := jute.ReadRequest(frame) // a malformed request gets no name
			if name := zkNames[r.Op]; name != "" {
				answer := w.note(zkRequest(name, r))
				pending.Store(xid, func(frame []byte) { answer(zkReply(r.Op, frame)) })
			}
		}, func([]byte) {})
		go w.relay(far, near, func([]byte) {}, func(frame []byte) {
			if answer, ok := pending.Load(int32(binary.BigEndian.Uint32(frame))); ok {
				answer.(func([]byte))(frame)
			}
		})
		return conn, nil
	}
}

// relay copies frames with a delay, and reports when each leaves and arrives. The first one is the
// handshake, which takes no time in the simulator.
func (w *wire) relay(from, to net.Conn, leaves, arrives func(frame []byte)) {
	passed := make(chan struct{}) // closed once the previous frame has arrived
	close(passed)
	later := func(f func()) {
		previous, next := passed, make(chan struct{})
		passed = next
		time.AfterFunc(latency, func() {
			defer close(next)
			<-previous
			f()
		})
	}
	for first := true; ; first = false {
		var length uint32
		if binary.Read(from, binary.BigEndian, &length) != nil {
			later(func() { to.Close() })
			return
		}
		frame := make([]byte, length)
		_, _ = io.ReadFull(from, frame) // the next read fails too
		write := func() { _, _ = to.Write(append(binary.BigEndian.AppendUint32(nil, length), frame...)) }
		if first {
			write()
			continue
		}
		leaves(frame)
		if !w.isCut() {
			later(func() {
				arrives(frame)
				write()
			})
		}
	}
}

var zkNames = map[state.Op]string{
	state.OpCreate: "CREATE", state.OpDelete: "DELETE", state.OpExists: "EXISTS",
	state.OpGetData: "GET", state.OpGetChildren2: "LIST", state.OpSync: "SYNC",
}

func zkRequest(name string, r state.Request) string {
	text := name + " " + strings.TrimPrefix(r.Path, zkBase)
	if r.Flags == state.EphemeralSequential {
		text += " ephemeral sequential"
	}
	if r.Watch {
		text += " watch"
	}
	return text
}

func zkReply(op state.Op, frame []byte) string {
	const codeOffset = 12 // after the request's number and the zxid
	frame = frame[codeOffset:]
	number := func() int32 {
		n := binary.BigEndian.Uint32(frame)
		frame = frame[4:]
		return int32(n)
	}
	text := func() string {
		length := number()
		s := string(frame[:length])
		frame = frame[length:]
		return s
	}
	switch code := state.Code(number()); {
	case code == state.NoNode:
		return "no such node"
	case code != state.OK:
		return fmt.Sprint(code)
	case op == state.OpCreate:
		return strings.TrimPrefix(text(), zkBase)
	case op == state.OpGetChildren2:
		var children []string
		for range number() {
			children = append(children, text())
		}
		return strings.Join(children, ", ")
	}
	return "ok"
}

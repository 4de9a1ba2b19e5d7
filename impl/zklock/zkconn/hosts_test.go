package zkconn

import (
	"context"
	"errors"
	"io"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk"
)

// estate is a name service and a network with one server. Other addresses accept
// connections and say nothing.
type estate struct {
	link    *zk.Link
	ip      atomic.Value // of the server, whose name is "zk"
	dnsDown atomic.Bool
}

func (e *estate) lookup(ctx context.Context, host string) ([]string, error) {
	if host == "slow" {
		<-ctx.Done()
	}
	if host != "zk" || e.dnsDown.Load() || ctx.Err() != nil {
		return nil, &net.DNSError{Name: host, Err: "no such host"}
	}
	return []string{e.ip.Load().(string)}, nil
}

func (e *estate) connect(network, address string, timeout time.Duration) (net.Conn, error) {
	if address == e.ip.Load().(string)+":2181" {
		return e.link.Dial(network, address, timeout)
	}
	client, server := net.Pipe()
	go func() { _, _ = io.Copy(io.Discard, server) }()
	return client, nil
}

func TestDial_unknownHost(t *testing.T) {
	_, err := dial(t.Context(), Config{Servers: []string{"gone"}}, new(estate).lookup)
	if _, ok := errors.AsType[*net.DNSError](err); !ok {
		t.Errorf("got %v, want the failed look-up", err)
	}
}

func TestDial_namesChange(t *testing.T) {
	for name, change := range map[string]func(*estate){
		"new address, the old one is mute": func(e *estate) {
			e.ip.Store("127.0.0.2")
			e.link.Cut()
		},
		"name service down": func(e *estate) {
			e.dnsDown.Store(true)
			e.link.Cut()
			e.link.Partition()
			time.Sleep(time.Second)
			e.link.Heal()
		},
	} {
		inBubble(t, func(t *testing.T, srv *zk.Server, _ *zk.Link, _ *Client) {
			e := &estate{link: srv.NewLink()}
			e.ip.Store("127.0.0.1")
			c, err := dial(t.Context(), Config{Servers: []string{"slow", "gone", "zk"}, Dialer: e.connect}, e.lookup)
			if err != nil {
				t.Fatal(err)
			}
			defer c.Close()
			before := c.Session()
			change(e)
			time.Sleep(2 * before.Timeout)
			if err := c.Sync(t.Context(), "/"); err != nil || c.Session() != before {
				t.Errorf("%s: %v in session %+v, want %+v to go on", name, err, c.Session(), before)
			}
		})
	}
}

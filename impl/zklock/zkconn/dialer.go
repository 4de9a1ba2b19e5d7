package zkconn

import (
	"fmt"
	"net"
	"sync"
	"time"
)

// dialer opens the client's connections, and makes Dial fail once every server has refused
// one. After Dial the client retries until it is closed.
type dialer struct {
	cfg      Config
	hosts    *hosts
	sessions *sessions
	creates  *creates

	mu       sync.Mutex
	failures int
	last     error
}

func (f *dialer) dial(network, address string, timeout time.Duration) (net.Conn, error) {
	nc, err := f.cfg.Dialer(network, address, timeout)
	if err != nil {
		f.failed(err)
		return nil, err
	}
	return newWire(nc, f.cfg, f.sessions, f.creates), nil
}

func (f *dialer) failed(err error) {
	f.mu.Lock()
	f.failures++
	f.last = err
	all := f.failures >= f.hosts.Len()
	f.mu.Unlock()
	if all {
		f.sessions.ready.Set()
	}
}

// explain adds why the last connection failed, if one did.
func (f *dialer) explain(err error) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.last == nil {
		return err
	}
	return fmt.Errorf("%w: %w", err, f.last)
}

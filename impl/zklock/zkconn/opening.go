package zkconn

import (
	"net"
	"sync"
	"time"
)

// opening tracks a client's connections until it has its first session. If a server accepts
// a connection and stays silent, go-zookeeper and its Close block for several session
// timeouts. Closing the connection ends both.
type opening struct {
	dial func(network, address string, timeout time.Duration) (net.Conn, error)

	mu    sync.Mutex
	conns []net.Conn
	state openingState
}

type openingState int

const (
	underWay openingState = iota
	succeeded
	givenUp
)

func (o *opening) connect(network, address string, timeout time.Duration) (net.Conn, error) {
	conn, err := o.dial(network, address, timeout)
	if err != nil {
		return nil, err
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	switch o.state {
	case underWay:
		o.conns = append(o.conns, conn)
	case givenUp:
		_ = conn.Close()
		return nil, net.ErrClosed
	}
	return conn, nil
}

// succeed stops tracking the connections.
func (o *opening) succeed() { o.end(succeeded) }

// giveUp closes the connections and refuses new ones.
func (o *opening) giveUp() {
	for _, conn := range o.end(givenUp) {
		_ = conn.Close()
	}
}

func (o *opening) end(s openingState) []net.Conn {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.state = s
	conns := o.conns
	o.conns = nil
	return conns
}

package pinnedtest

import (
	"context"
	"database/sql"
	"errors"
	"net"
	"sync"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
)

// Wires are the network connections of one client.
type Wires struct {
	mu    sync.Mutex
	down  bool
	conns []net.Conn
}

var errDown = errors.New("the client has crashed")

// Open returns a pool that connects to b through w.
func (w *Wires) Open(t *testing.T, b sqltest.Backend) *sql.DB {
	t.Helper()
	connector, _, err := sqltest.Connector(b.Name, b.Server.DSN(), w.dial)
	sqltest.Must(t, err)
	return sql.OpenDB(connector)
}

func (w *Wires) dial(ctx context.Context, network, addr string) (net.Conn, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.down {
		return nil, errDown
	}
	c, err := new(net.Dialer).DialContext(ctx, network, addr)
	if err == nil {
		w.conns = append(w.conns, c)
	}
	return c, err
}

// Cut closes all connections, as the death of a process does, and refuses new ones.
func (w *Wires) Cut() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.down = true
	for _, c := range w.conns {
		_ = c.Close() // the driver may have closed it
	}
}

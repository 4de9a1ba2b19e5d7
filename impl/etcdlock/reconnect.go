package etcdlock

import (
	"cmp"
	"context"
	"net"
	"strings"
	"sync"

	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
)

// NewClient is [clientv3.New] for a client whose connections a [Locker] can replace. The
// Locker does so when a renewal times out, and so keeps its leases if a connection goes
// silent. gRPC's own pings need over 10 s to notice that, which is too late for a TTL
// below about 20 s. Other requests under way on the client then fail; watches resume.
//
// Set TLS in cfg.TLS: transport credentials in cfg.DialOptions turn this off.
func NewClient(cfg clientv3.Config) (*clientv3.Client, error) {
	open := &connections{conns: map[*trackedConn]bool{}}
	cfg.Context = context.WithValue(cmp.Or(cfg.Context, context.Background()), connectionsKey{}, open)
	// Unlike a dialer, credentials leave gRPC's proxy support and socket options intact.
	tracking := grpc.WithTransportCredentials(trackingCredentials{credentialsFor(cfg), open})
	cfg.DialOptions = append([]grpc.DialOption{tracking}, cfg.DialOptions...)
	return clientv3.New(cfg)
}

// credentialsFor follows clientv3: the first endpoint's scheme decides, or else cfg.TLS.
func credentialsFor(cfg clientv3.Config) credentials.TransportCredentials {
	secure := cfg.TLS != nil
	if len(cfg.Endpoints) > 0 {
		switch first := strings.ToLower(cfg.Endpoints[0]); {
		case strings.HasPrefix(first, "https://"), strings.HasPrefix(first, "unixs:"):
			secure = true
		case strings.HasPrefix(first, "http://"):
			secure = false
		}
	}
	if secure {
		return credentials.NewTLS(cfg.TLS)
	}
	return insecure.NewCredentials()
}

// Reconnect closes the connections of a client from [NewClient]. gRPC makes new ones at once.
func (c *client) Reconnect() {
	if open, ok := c.etcd.Ctx().Value(connectionsKey{}).(*connections); ok {
		open.closeAll()
	}
}

// connectionsKey finds a client's connections in the client's context.
type connectionsKey struct{}

// connections are the open connections of one client.
type connections struct {
	mu    sync.Mutex
	conns map[*trackedConn]bool
}

func (c *connections) add(conn *trackedConn) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.conns[conn] = true
}

func (c *connections) remove(conn *trackedConn) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.conns, conn)
}

func (c *connections) closeAll() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for conn := range c.conns {
		_ = conn.socket.Close() // gRPC may have closed it too
	}
}

// trackingCredentials add each connection to open once its handshake has succeeded.
type trackingCredentials struct {
	credentials.TransportCredentials
	open *connections
}

func (t trackingCredentials) ClientHandshake(ctx context.Context, authority string, socket net.Conn) (net.Conn, credentials.AuthInfo, error) {
	conn, info, err := t.TransportCredentials.ClientHandshake(ctx, authority, socket)
	if err != nil {
		return nil, nil, err
	}
	tracked := &trackedConn{conn, socket, t.open}
	t.open.add(tracked)
	return tracked, info, nil
}

func (t trackingCredentials) Clone() credentials.TransportCredentials {
	return trackingCredentials{t.TransportCredentials.Clone(), t.open}
}

// trackedConn removes itself from open when gRPC closes it.
type trackedConn struct {
	net.Conn
	socket net.Conn // below TLS, whose Close may block
	open   *connections
}

func (c *trackedConn) Close() error {
	c.open.remove(c)
	return c.Conn.Close()
}

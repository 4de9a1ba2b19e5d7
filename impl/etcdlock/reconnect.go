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
	open := new(sync.Map)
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
	if open, ok := c.etcd.Ctx().Value(connectionsKey{}).(*sync.Map); ok {
		for conn := range open.Range {
			_ = conn.(*trackedConn).socket.Close() // gRPC may have closed it too
		}
	}
}

// connectionsKey finds the set of a client's open *trackedConn in the client's context. That
// is the only field of a clientv3.Client through which NewClient can pass it to NewStore.
type connectionsKey struct{}

// trackingCredentials add each connection to open once its handshake has succeeded.
type trackingCredentials struct {
	credentials.TransportCredentials
	open *sync.Map
}

func (t trackingCredentials) ClientHandshake(ctx context.Context, authority string, socket net.Conn) (net.Conn, credentials.AuthInfo, error) {
	conn, info, err := t.TransportCredentials.ClientHandshake(ctx, authority, socket)
	if err != nil {
		return nil, nil, err
	}
	tracked := &trackedConn{conn, socket, t.open}
	t.open.Store(tracked, nil)
	return tracked, info, nil
}

func (t trackingCredentials) Clone() credentials.TransportCredentials {
	return trackingCredentials{t.TransportCredentials.Clone(), t.open}
}

// trackedConn removes itself from open when gRPC closes it.
type trackedConn struct {
	net.Conn
	socket net.Conn // below TLS, whose Close may block
	open   *sync.Map
}

func (c *trackedConn) Close() error {
	c.open.Delete(c)
	return c.Conn.Close()
}

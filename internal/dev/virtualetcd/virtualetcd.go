// Package virtualetcd runs a real etcd inside a testing/synctest bubble, so that its leases
// expire in virtual time. Clients reach it through gRPC over connections in memory, because
// a goroutine that waits on a socket would stop the bubble's clock.
package virtualetcd

import (
	"context"
	"net"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/embed"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3rpc"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/test/bufconn"
)

const (
	// electionMs makes the shortest lease one second, as in impl/embedded/etcd.
	electionMs = 500
	// bufferSize is the number of bytes that a connection takes before a write blocks.
	bufferSize = 64 << 10
)

// Server is one etcd member.
type Server struct {
	listener *bufconn.Listener
	rpc      *grpc.Server
}

// Start starts an empty server, which ends with the test. Call it inside the bubble.
func Start(t testing.TB) *Server {
	t.Helper()
	cfg := embed.NewConfig()
	cfg.Dir = t.TempDir()
	cfg.ListenClientUrls, cfg.ListenPeerUrls = nil, nil
	cfg.ElectionMs = electionMs
	cfg.UnsafeNoFsync = true
	cfg.ZapLoggerBuilder = embed.NewZapLoggerBuilder(zap.NewNop())
	member, err := embed.StartEtcd(cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(member.Close)
	<-member.Server.ReadyNotify()

	s := &Server{listener: bufconn.Listen(bufferSize), rpc: v3rpc.Server(member.Server, nil, nil)}
	go func() { _ = s.rpc.Serve(s.listener) }() // it returns after Stop
	t.Cleanup(s.Stop)
	return s
}

// NewClient returns a client that logs nothing. The caller must close it before the test ends.
func (s *Server) NewClient(opts ...grpc.DialOption) (*clientv3.Client, error) {
	dial := func(ctx context.Context, _ string) (net.Conn, error) { return s.listener.DialContext(ctx) }
	return clientv3.New(clientv3.Config{
		Endpoints:   []string{"in-memory"},
		DialOptions: append([]grpc.DialOption{grpc.WithContextDialer(dial)}, opts...),
		Logger:      zap.NewNop(),
	})
}

// Stop breaks all connections and refuses new ones, as a crash would.
func (s *Server) Stop() { s.rpc.Stop() }

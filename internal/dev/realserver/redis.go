package realserver

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"
)

// redisReady is what redis-server prints when it listens.
const redisReady = "Ready to accept connections"

// portTries bounds how often a start is repeated on another port.
const portTries = 5

// RedisServer is a running redis-server or valkey-server, without persistence.
type RedisServer struct {
	program string
	dir     string
	port    int
	running *process

	config    string // lines of its configuration file
	sentinel  bool
	clustered bool
	busPort   int // for the other nodes of its cluster
}

// Redis starts a server for the length of a test: Redis, or Valkey if only that is installed.
func Redis(t testing.TB) *RedisServer {
	t.Helper()
	return startRedis(t, &RedisServer{})
}

func startRedis(t testing.TB, s *RedisServer) *RedisServer {
	t.Helper()
	s.program, s.dir = find(t, "redis", "redis-server", "valkey-server"), t.TempDir()
	t.Cleanup(s.Kill)
	err := onFreePort(t, func(port int) error {
		s.port = port
		return s.start(t.Context())
	})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// Addr is the host and port of the server. It stays the same over a Restart.
func (s *RedisServer) Addr() string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(s.port)) }

// Kill ends the server without notice. Its data is gone.
func (s *RedisServer) Kill() {
	if s.running != nil {
		s.running.kill()
		s.running = nil
	}
}

// Restart kills the server, if it runs, and starts it empty on the same port.
func (s *RedisServer) Restart(t testing.TB) {
	t.Helper()
	s.Kill()
	if err := s.start(t.Context()); err != nil {
		t.Fatal(err)
	}
}

func (s *RedisServer) start(ctx context.Context) (err error) {
	file := filepath.Join(s.dir, "redis.conf") // a sentinel needs one to write to
	if err := os.WriteFile(file, []byte(s.config+"\n"), 0o600); err != nil {
		return err
	}
	args, ready := []string{file, "--bind", "127.0.0.1", "--port", strconv.Itoa(s.port), "--dir", s.dir}, redisReady
	if s.sentinel {
		args, ready = append(args, "--sentinel"), "+monitor"
	} else {
		args = append(args, "--save", "", "--appendonly", "no", "--repl-diskless-sync-delay", "0")
	}
	if s.clustered {
		if s.busPort, err = freePort(); err != nil {
			return fmt.Errorf("find a free port: %w", err)
		}
		// CLUSTER SLOTS lists a replica only once it has received something, such as a ping.
		args = append(args, "--cluster-enabled", "yes", "--cluster-port", strconv.Itoa(s.busPort), "--repl-ping-replica-period", "1")
	}
	s.running, err = launch(ctx, exec.Command(s.program, args...), ready)
	return err
}

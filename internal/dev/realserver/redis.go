package realserver

import (
	"os/exec"
	"strconv"
)

// RedisServer is a running redis-server or valkey-server. It has no persistence, so
// it is empty after a Restart.
type RedisServer struct {
	server
	config    string // lines of its configuration file
	sentinel  bool
	clustered bool
	busPort   int // for the other nodes of its cluster
}

// Redis starts a server until its owner ends: Redis, or Valkey if only that is installed.
func Redis(o Owner) *RedisServer {
	o.Helper()
	return startRedis(o, &RedisServer{})
}

func startRedis(o Owner, s *RedisServer) *RedisServer {
	o.Helper()
	program := find(o, "redis", "redis-server", "valkey-server")
	s.server = newServer(o, "Ready to accept connections")
	if s.sentinel {
		s.ready = "+monitor"
	}
	s.start(o, func(o Owner) *exec.Cmd { return exec.Command(program, s.args(o)...) })
	return s
}

func (s *RedisServer) args(o Owner) []string {
	file := s.write(o, "redis.conf", s.config+"\n") // a sentinel needs one to write to
	args := []string{file, "--bind", "127.0.0.1", "--port", strconv.Itoa(s.port), "--dir", s.dir}
	if s.sentinel {
		return append(args, "--sentinel")
	}
	args = append(args, "--save", "", "--appendonly", "no", "--repl-diskless-sync-delay", "0")
	if s.clustered {
		s.busPort = Reserve(o).Port
		// CLUSTER SLOTS lists a replica only once it has received something, such as a ping.
		args = append(args, "--cluster-enabled", "yes", "--cluster-port", strconv.Itoa(s.busPort),
			"--repl-ping-replica-period", "1")
	}
	return args
}

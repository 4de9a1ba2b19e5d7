package realserver

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"
)

// PgBouncerServer is a running PgBouncer.
type PgBouncerServer struct{ server }

const pgbouncerConfig = `[databases]
postgres = host=127.0.0.1 port=%d user=postgres
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = %d
unix_socket_dir =
auth_type = any
pool_mode = transaction
%s
`

// PgBouncer starts a PgBouncer in transaction mode in front of pg for the length of
// a test. Settings such as "pool_mode = session" override the defaults.
func PgBouncer(t testing.TB, pg *PostgresServer, settings ...string) *PgBouncerServer {
	t.Helper()
	program := find(t, "pgbouncer", "pgbouncer", "/usr/sbin/pgbouncer")
	s := &PgBouncerServer{newServer(t, "process up")}
	s.start(t, func(o Owner) *exec.Cmd {
		config := fmt.Sprintf(pgbouncerConfig, pg.port, s.port, strings.Join(settings, "\n"))
		return s.unprivileged(o, program, s.write(o, "pgbouncer.ini", config))
	})
	return s
}

// DSN returns the data source name for pgx.
func (s *PgBouncerServer) DSN() string {
	return "postgres://postgres@" + s.Addr() + "/postgres?sslmode=disable"
}

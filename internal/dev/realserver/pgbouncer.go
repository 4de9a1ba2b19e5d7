package realserver

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"
)

// PgBouncerServer is a running PgBouncer.
type PgBouncerServer struct{ server }

const pgbouncerUsers = "users.txt"

const pgbouncerConfig = `[databases]
postgres = host=127.0.0.1 port=%d user=postgres
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = %d
unix_socket_dir =
auth_type = any
auth_file = %s
pool_mode = transaction
%s
`

// PgBouncer starts a PgBouncer in transaction mode in front of pg for the length of
// a test. Settings such as "pool_mode = session" override the defaults.
func PgBouncer(t testing.TB, pg *PostgresServer, settings ...string) *PgBouncerServer {
	t.Helper()
	program := find(t, "pgbouncer", "pgbouncer", "/usr/sbin/pgbouncer")
	s := &PgBouncerServer{newServer(t, "process up")}
	s.write(t, pgbouncerUsers, "")
	s.start(t, func(o Owner) *exec.Cmd {
		config := fmt.Sprintf(pgbouncerConfig, pg.port, s.port, s.path(pgbouncerUsers), strings.Join(settings, "\n"))
		return s.unprivileged(o, program, s.write(o, "pgbouncer.ini", config))
	})
	return s
}

// SetPassword restarts the pooler with a password, which counts with an auth_type such as md5.
func (s *PgBouncerServer) SetPassword(t testing.TB, password string) {
	t.Helper()
	s.write(t, pgbouncerUsers, fmt.Sprintf("%q %q\n", "postgres", password))
	s.Restart(t)
}

// DSN returns the data source name for pgx.
func (s *PgBouncerServer) DSN() string {
	return "postgres://postgres@" + s.Addr() + "/postgres?sslmode=disable"
}

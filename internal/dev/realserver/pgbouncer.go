package realserver

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// PgBouncerServer is a running PgBouncer.
type PgBouncerServer struct{ database }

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
	s := &PgBouncerServer{database{dir: folder(t), ready: "process up", quit: syscall.SIGKILL}}
	prefix, err := unprivileged(s.dir)
	if err != nil {
		missing(t, "pgbouncer", err.Error())
		return nil
	}
	file := filepath.Join(s.dir, "pgbouncer.ini")
	s.command = func() *exec.Cmd { return commandLine(prefix, program, file) }
	t.Cleanup(s.stop)
	err = onFreePort(t, func(port int) error {
		s.port = port
		config := fmt.Appendf(nil, pgbouncerConfig, pg.port, port, strings.Join(settings, "\n"))
		if err := os.WriteFile(file, config, 0o644); err != nil {
			return err
		}
		return s.launch(t)
	})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// DSN returns the data source name for pgx.
func (s *PgBouncerServer) DSN() string {
	return "postgres://postgres@" + s.Addr() + "/postgres?sslmode=disable"
}

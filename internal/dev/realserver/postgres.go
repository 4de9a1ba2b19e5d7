package realserver

import (
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"syscall"
	"testing"
)

// PostgresServer is a running PostgreSQL with an empty database. It does not
// wait for the disk, so a commit outlives the process but not the machine.
type PostgresServer struct {
	database
	settings []string
}

// Postgres starts a PostgreSQL for the length of a test. As root it runs it as
// another user, through setpriv. Settings such as "max_connections=200" override
// the defaults.
func Postgres(t testing.TB, settings ...string) *PostgresServer {
	t.Helper()
	return startPostgres(t, settings, "ready to accept connections", "initdb", "-A", "trust", "-E", "UTF8", "--locale=C")
}

// Standby starts an asynchronous replica of s that answers reads. "SELECT
// pg_promote()" makes it a primary.
func (s *PostgresServer) Standby(t testing.TB) *PostgresServer {
	t.Helper()
	return startPostgres(t, s.settings, "ready to accept", "pg_basebackup",
		"-h", "127.0.0.1", "-p", strconv.Itoa(s.port), "--write-recovery-conf", "--checkpoint=fast")
}

// startPostgres lets tool create a data folder and starts a server on it.
func startPostgres(t testing.TB, settings []string, ready, tool string, args ...string) *PostgresServer {
	t.Helper()
	program := findPostgres(t)
	s := &PostgresServer{database{dir: folder(t), ready: ready, quit: syscall.SIGQUIT}, settings}
	prefix, err := unprivileged(s.dir)
	if err != nil {
		missing(t, "postgresql", err.Error())
		return nil
	}
	data := filepath.Join(s.dir, "data")
	setUp := commandLine(prefix, filepath.Join(filepath.Dir(program), tool),
		append(args, "-D", data, "-U", "postgres", "--no-sync")...)
	setUp.Dir = s.dir
	if out, err := setUp.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", tool, err, out)
	}
	t.Cleanup(s.stop)
	err = onFreePort(t, func(port int) error {
		s.port = port
		s.command = func() *exec.Cmd {
			cmd := commandLine(prefix, program, "-D", data, "-p", strconv.Itoa(port),
				"-c", "listen_addresses=127.0.0.1", "-c", "unix_socket_directories=",
				"-c", "fsync=off", "-c", "max_connections=60", "-c", "shared_buffers=16MB")
			for _, setting := range settings {
				cmd.Args = append(cmd.Args, "-c", setting)
			}
			cmd.Dir = s.dir
			return cmd
		}
		return s.launch(t)
	})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// DSN is the data source name for pgx.
func (s *PostgresServer) DSN() string {
	return "postgres://postgres@" + s.Addr() + "/postgres?sslmode=disable"
}

// findPostgres finds the server on PATH or where Debian keeps it, the newest
// version first.
func findPostgres(t testing.TB) string {
	t.Helper()
	debian, _ := filepath.Glob("/usr/lib/postgresql/*/bin/postgres") // the pattern is a good one
	slices.Reverse(debian)
	program := find(t, "postgresql", append([]string{"postgres"}, debian...)...)
	if target, err := filepath.EvalSymlinks(program); err == nil {
		return target // the tools are beside the file, not beside a link to it
	}
	return program
}

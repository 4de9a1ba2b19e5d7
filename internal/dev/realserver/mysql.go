package realserver

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"syscall"
	"testing"
)

// MySQLServer is a running MySQL with an empty database named lockstep. It does
// not wait for the disk, so a commit outlives the process but not the machine.
type MySQLServer struct {
	mysqlFamily
	settings []string
}

// mysqlFamily is MySQL or MariaDB.
type mysqlFamily struct{ server }

// mysqlInit runs when MySQL's data folder is created, and at every start of MariaDB.
const mysqlInit = `CREATE DATABASE IF NOT EXISTS lockstep;
CREATE USER IF NOT EXISTS 'lockstep'@'127.0.0.1' IDENTIFIED BY 'lockstep';
GRANT ALL ON *.* TO 'lockstep'@'127.0.0.1' WITH GRANT OPTION;
`

// MySQL starts a MySQL, without a binary log, for the length of a test. Settings
// such as "autocommit=0" or "log-bin" override the defaults. A start takes about
// two seconds of CPU, so subtests should share a server.
func MySQL(t testing.TB, settings ...string) *MySQLServer {
	t.Helper()
	program := findMySQL(t)
	s := &MySQLServer{mysqlFamily{newServer(t, "mysqld: ready for connections")}, settings}
	command := func(args ...string) *exec.Cmd {
		cmd := exec.Command(program, "--no-defaults", "--datadir="+s.path("data"), "--tmpdir="+s.dir,
			"--character-set-server=utf8mb4", "--collation-server=utf8mb4_0900_ai_ci", // some builds have other defaults
			"--skip-log-bin", "--innodb-flush-method=nosync", "--innodb-doublewrite=OFF",
			"--innodb-redo-log-capacity=32M", "--innodb-buffer-pool-size=64M")
		if os.Getuid() == 0 {
			cmd.Args = append(cmd.Args, "--user=root")
		}
		cmd.Args = append(cmd.Args, args...)
		return cmd
	}
	runToEnd(t, command("--initialize-insecure", "--init-file="+s.write(t, "init.sql", mysqlInit)))
	s.start(t, func(Owner) *exec.Cmd {
		cmd := command("--bind-address=127.0.0.1", "--port="+strconv.Itoa(s.port), "--mysqlx=OFF",
			"--socket="+s.path("s"), "--pid-file="+s.path("pid"),
			"--skip-name-resolve", "--server-id="+strconv.Itoa(s.port))
		for _, setting := range s.settings {
			cmd.Args = append(cmd.Args, "--"+setting)
		}
		return cmd
	})
	return s
}

// RestartWith shuts the server down cleanly and starts it on the same data with
// other settings.
func (s *MySQLServer) RestartWith(t testing.TB, settings ...string) {
	t.Helper()
	s.shutDown(syscall.SIGTERM)
	s.settings = settings
	s.Restart(t)
}

// DSN returns the data source name for go-sql-driver/mysql, with which a
// statement with parameters is one request.
func (s *mysqlFamily) DSN() string {
	return "lockstep:lockstep@tcp(" + s.Addr() + ")/lockstep?interpolateParams=true"
}

// URL returns the address in the form that --database takes.
func (s *mysqlFamily) URL() string { return "mysql://lockstep:lockstep@" + s.Addr() }

// findMySQL returns the first mysqld on PATH that is not MariaDB's, which
// installs a link of that name.
func findMySQL(t testing.TB) string {
	t.Helper()
	Slow(t)
	for _, dir := range append(filepath.SplitList(os.Getenv("PATH")), "/usr/sbin") {
		program := filepath.Join(dir, "mysqld")
		version, err := exec.Command(program, "--version").Output()
		if err == nil && !bytes.Contains(version, []byte("MariaDB")) {
			return program
		}
	}
	missing(t, "mysql", "PATH has no mysqld other than MariaDB's")
	return ""
}

//go:build unix

package cli

import (
	"bufio"
	"database/sql"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"strings"
	"syscall"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

func TestWeb_servesUntilASignal(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "mine.scn", mine)
	write(t, "browser", `echo "$1" > opened`)
	if err := syscall.Mkfifo("opened", 0o600); err != nil {
		t.Fatal(err)
	}
	for _, tt := range []struct {
		signal              syscall.Signal
		args, browser, want string
		notice              bool
	}{
		{syscall.SIGINT, "web --no-open", "./missing", "redis/02", false},
		{syscall.SIGHUP, "web mine.scn --set ttl=1s", "sh browser", "<title>One lock, two clients", false},
		{syscall.SIGTERM, "web redis/02 --lang zh", "./missing", `<html lang="zh`, true},
	} {
		t.Setenv("BROWSER", tt.browser)
		var stderr strings.Builder
		cmd := child(t, strings.Fields(tt.args)...)
		cmd.Stderr = &stderr
		address, page := serve(t, cmd)
		if !strings.Contains(page, tt.want) {
			t.Errorf("%s: the page lacks %q", tt.args, tt.want)
		}
		if tt.browser == "sh browser" {
			wantTicket(t, strings.TrimSpace(read(t, "opened")), address)
		}
		if err := cmd.Process.Signal(tt.signal); err != nil {
			t.Fatal(err)
		}
		if err := cmd.Wait(); err != nil || strings.Count(stderr.String(), "\n") > 1 != tt.notice {
			t.Errorf("%s: %v, stderr %q", tt.args, err, &stderr)
		}
	}
}

func TestWeb_postgres(t *testing.T) {
	const password = "open-sesame" // which this server ignores
	dsn := realserver.Postgres(t, "fsync=off").DSN()
	file := manualSection(t, "incidents.md", "On your own database").find("(?s)```\n(.*?)```")
	t.Chdir(t.TempDir())
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	write(t, "tickets.scn", file)

	cmd := child(t, "web", "tickets.scn", "--no-open", "--database", strings.Replace(dsn, "postgres@", "postgres:"+password+"@", 1))
	if _, page := serve(t, cmd); !strings.Contains(page, "‹uuid›") || strings.Contains(page, password) {
		t.Error("the page lacks the rows of the server, or contains the password")
	}
	if err := errors.Join(cmd.Process.Signal(syscall.SIGINT), cmd.Wait()); err != nil {
		t.Fatal(err)
	}
	admin, err := sql.Open("pgx", dsn)
	if err != nil {
		t.Fatal(err)
	}
	defer admin.Close()
	var left int
	err = admin.QueryRow("SELECT count(*) FROM pg_database WHERE datname LIKE 'lockstep_scratch%'").Scan(&left)
	if err != nil || left != 0 {
		t.Errorf("Ctrl-C has left %d scratch databases: %v", left, err)
	}
}

// serve starts lockstep web, and returns the address that it prints and the page there.
func serve(t *testing.T, cmd *exec.Cmd) (address, page string) {
	t.Helper()
	out, _ := cmd.StdoutPipe()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	address, _ = bufio.NewReader(out).ReadString('\n')
	address = strings.TrimSpace(address)
	answer, err := http.Get(address)
	if err != nil {
		t.Fatalf("%v: %v", cmd.Args, err)
	}
	defer answer.Body.Close()
	body, _ := io.ReadAll(answer.Body)
	return address, string(body)
}

// wantTicket checks that the address on the browser's command line, which all users can see, works only once.
func wantTicket(t *testing.T, ticket, address string) {
	t.Helper()
	for _, want := range []string{address, ""} {
		answer, err := http.DefaultTransport.RoundTrip(httptest.NewRequest("GET", ticket, nil))
		if err != nil {
			t.Fatal(err)
		}
		answer.Body.Close()
		if got := answer.Header.Get("Location"); got != want {
			t.Errorf("%s leads to %q, want %q", ticket, got, want)
		}
	}
}

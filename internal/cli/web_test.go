//go:build unix

package cli

import (
	"bufio"
	"database/sql"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"strings"
	"syscall"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/internal/web/runpage/browsertest"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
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
		{syscall.SIGINT, "web --no-open --port 0", "./missing", "redis/02", false},
		{syscall.SIGHUP, "web mine.scn --set ttl=1s", "sh browser", "<title>One lock, two clients", false},
		{syscall.SIGTERM, "web redis/02 --lang zh --port 0", "./missing", `<html lang="zh`, true},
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

// courseHost must never change, because browsers keep the learners' progress under it.
const courseHost = "127.0.0.1:21486"

// startWeb starts lockstep web, and returns its address. stop ends it, and returns its notices.
func startWeb(t *testing.T, args ...string) (address string, stop func() string) {
	t.Helper()
	var stderr strings.Builder
	cmd := child(t, append([]string{"web", "--no-open"}, args...)...)
	cmd.Stderr = &stderr
	address, _ = serve(t, cmd)
	return address, func() string {
		t.Helper()
		if err := errors.Join(cmd.Process.Signal(syscall.SIGINT), cmd.Wait()); err != nil {
			t.Fatal(err)
		}
		return stderr.String()
	}
}

// Another program may take or free the course's port at any time, so each start must only agree with its own notice.
func TestWeb_coursePort(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "mine.scn", mine)
	start := func(args ...string) (onCoursePort, namesIt bool) {
		address, stop := startWeb(t, args...)
		return strings.Contains(address, courseHost), strings.Contains(stop(), courseHost)
	}
	for _, args := range [][]string{{"mine.scn"}, {"--port", "0"}} {
		if onCoursePort, namesIt := start(args...); onCoursePort || namesIt {
			t.Errorf("%q: on the course's port: %t, names it: %t", args, onCoursePort, namesIt)
		}
	}
	if onCoursePort, namesIt := start("redis/02"); onCoursePort == namesIt {
		t.Errorf("a lesson: on the course's port: %t, names it: %t", onCoursePort, namesIt)
	}

	taken, err := net.Listen("tcp", courseHost)
	if err != nil {
		t.Skipf("another program has the course's port: %v", err)
	}
	defer taken.Close()
	for _, lang := range []i18n.Lang{i18n.English, i18n.Chinese} {
		_, stop := startWeb(t, "--lang", string(lang))
		if notices := stop(); !strings.Contains(notices, courseHost) || !strings.Contains(notices, i18n.New("progress", "进度").In(lang)) {
			t.Errorf("while the port is taken, it says %q", notices)
		}
	}
	_, port, _ := net.SplitHostPort(courseHost)
	wantParts(t, lockstep("web", "--no-open", "--port", port), statusUsage)
}

func TestBrowse_coursePort(t *testing.T) {
	t.Setenv("BROWSER", "./missing")
	inSession(t, func(c *catalog.Content) {
		got, err := c.Browse(t.Context(), "", i18n.English)
		if err != nil || strings.Contains(got.Address, courseHost) == strings.Contains(got.Notice.En, courseHost) {
			t.Errorf("got %+v, %v; want the course's port, or a notice that names it", got, err)
		}
	})
}

func TestWeb_keepsProgressInBrowser(t *testing.T) {
	b := browsertest.Start(t)
	visit := func(read func(address string)) {
		address, stop := startWeb(t, "--lang", "en")
		read(address)
		if strings.Contains(stop(), courseHost) {
			t.Skip("another program has the course's port")
		}
	}
	var before, after string
	visit(func(address string) {
		b.Open(address + "path/why/01-local-mutex.html#leg=remember")
		b.Press("L", "L") // a page records its ending at the first input
		b.Open(address + "path/redis/02-del-mis-delete.html#leg=move")
		b.Press("a")
		b.Open(address)
		before = b.Text("#onward, #path .progress")
	})
	visit(func(address string) {
		b.Open("about:blank")
		b.Open(address)
		after = b.Text("#onward, #path .progress")
	})
	if after != before || !strings.Contains(after, "Continue: DEL") || !strings.Contains(after, "✓ done") {
		t.Errorf("the front page showed %q, and after a restart %q", before, after)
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

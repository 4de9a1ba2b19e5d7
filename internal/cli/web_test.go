//go:build unix

package cli

import (
	"bufio"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"syscall"
	"testing"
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
		out, _ := cmd.StdoutPipe()
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		address, _ := bufio.NewReader(out).ReadString('\n')
		answer, err := http.Get(strings.TrimSpace(address))
		if err != nil {
			t.Fatalf("%s: %v", tt.args, err)
		}
		body, _ := io.ReadAll(answer.Body)
		answer.Body.Close()
		if !strings.Contains(string(body), tt.want) {
			t.Errorf("%s: the page lacks %q", tt.args, tt.want)
		}
		if tt.browser == "sh browser" {
			wantTicket(t, strings.TrimSpace(read(t, "opened")), strings.TrimSpace(address))
		}
		if err := cmd.Process.Signal(tt.signal); err != nil {
			t.Fatal(err)
		}
		if err := cmd.Wait(); err != nil || strings.Count(stderr.String(), "\n") > 1 != tt.notice {
			t.Errorf("%s: %v, stderr %q", tt.args, err, &stderr)
		}
	}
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

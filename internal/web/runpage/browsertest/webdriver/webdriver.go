// Package webdriver drives Firefox and WebKit for tests, through their makers' servers for the W3C
// WebDriver protocol: geckodriver and WebKitWebDriver. WebKit needs a display, such as that of xvfb-run.
package webdriver

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"testing"
	"time"
)

const (
	timeout  = 2 * time.Minute // of each command, and of each wait
	pollTime = 50 * time.Millisecond
)

type object = map[string]any

// engines holds the server and the capabilities of each browser.
var engines = map[string]struct {
	server       string
	capabilities object
}{
	"firefox": {"geckodriver", object{"moz:firefoxOptions": object{
		"args":  []string{"-headless"},
		"prefs": object{"network.dns.disabled": true, "network.proxy.type": 0}, // it has no use for other hosts
	}}},
	"webkit": {"WebKitWebDriver", object{}},
}

// Browser is a session. Its methods act on one window, and end the test when they fail.
type Browser struct {
	t   testing.TB
	url string
}

// Start opens "firefox" or "webkit" until the test ends.
func Start(t testing.TB, name string) *Browser {
	t.Helper()
	engine, ok := engines[name]
	if !ok {
		t.Fatalf("unknown browser %q", name)
	}
	port := freePort(t)
	server := exec.Command(engine.server, "--host=127.0.0.1", fmt.Sprint("--port=", port))
	server.Env = append(os.Environ(), "HOME="+t.TempDir())
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = server.Process.Kill() // fails only if it has ended
		_ = server.Wait()         // reports the kill
	})
	b := &Browser{t, fmt.Sprint("http://127.0.0.1:", port)}
	b.retry(func() error { return b.send(http.MethodGet, "/status", nil, nil) })
	var session struct {
		ID string `json:"sessionId"`
	}
	b.call(http.MethodPost, "/session", object{"capabilities": object{"alwaysMatch": engine.capabilities}}, &session)
	b.url += "/session/" + session.ID
	t.Cleanup(func() { b.call(http.MethodDelete, "", nil, nil) })
	b.call(http.MethodPost, "/window/rect", object{"width": 1280, "height": 900}, nil)
	return b
}

func freePort(t testing.TB) int {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	return listener.Addr().(*net.TCPAddr).Port
}

var client = &http.Client{Timeout: timeout, Transport: &http.Transport{DisableKeepAlives: true}}

// send runs a command, and decodes its value into out unless out is nil.
func (b *Browser) send(method, path string, body object, out any) error {
	var encoded bytes.Buffer
	if body != nil {
		if err := json.NewEncoder(&encoded).Encode(body); err != nil {
			return err
		}
	}
	request, err := http.NewRequest(method, b.url+path, &encoded)
	if err != nil {
		return err
	}
	response, err := client.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	var reply struct{ Value json.RawMessage }
	if err := json.NewDecoder(response.Body).Decode(&reply); err != nil {
		return err
	}
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("%s %.200v: %.500s", path, fmt.Sprint(body), reply.Value)
	}
	if out == nil {
		return nil
	}
	return json.Unmarshal(reply.Value, out)
}

func (b *Browser) call(method, path string, body object, out any) {
	b.t.Helper()
	if err := b.send(method, path, body, out); err != nil {
		b.t.Fatal(err)
	}
}

// retry returns when try succeeds. The protocol has no events, so it polls.
func (b *Browser) retry(try func() error) {
	b.t.Helper()
	poll, deadline := time.NewTicker(pollTime), time.After(timeout)
	defer poll.Stop()
	for err := try(); err != nil; err = try() {
		select {
		case <-poll.C:
		case <-deadline:
			b.t.Fatal(err)
		}
	}
}

package mixed

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"
)

const (
	// patience bounds the wait for an answer. It is shorter than every TTL here
	// and than a blocking query of Consul.
	patience = 40 * time.Second
	// silence is how long a waiter must stay blocked. On a loaded machine it may not
	// be waiting yet by then, which weakens that run but cannot fail it.
	silence = 150 * time.Millisecond
)

// A version runs Serve until in ends or the test does.
type version struct {
	name  string
	serve func(t *testing.T, kind, address string, in, out *os.File)
}

var current = version{"current", func(t *testing.T, kind, address string, in, out *os.File) {
	Serve(t.Context(), kind, address, in, out)
}}

func releasedVersion(name, binary string) version {
	return version{name, func(t *testing.T, kind, address string, in, out *os.File) {
		cmd := exec.CommandContext(t.Context(), binary, kind, address)
		cmd.Stdin, cmd.Stdout, cmd.Stderr = in, out, t.Output()
		if err := cmd.Run(); err != nil && t.Context().Err() == nil {
			t.Errorf("the %s worker has failed: %v", name, err)
		}
	}}
}

// A worker is the test's end of a running Serve.
type worker struct {
	t        *testing.T
	name     string
	commands io.Writer
	answers  chan string
}

// start returns a worker that has opened its lock and lives until the test ends.
func (v version) start(t *testing.T, kind, address string) *worker {
	t.Helper()
	w, refusal := v.open(t, kind, address)
	if refusal != "" {
		t.Fatalf("the %s worker has not opened its lock: %s", v.name, refusal)
	}
	return w
}

// open is start for a lock that may be refused. It then returns the worker's error.
func (v version) open(t *testing.T, kind, address string) (w *worker, refusal string) {
	t.Helper()
	in, commands, err := os.Pipe()
	must(t, err)
	answers, out, err := os.Pipe()
	must(t, err)
	w = &worker{t, v.name, commands, make(chan string, 1)}
	var running sync.WaitGroup
	running.Go(func() {
		defer in.Close()
		defer out.Close()
		v.serve(t, kind, address, in, out)
	})
	running.Go(func() {
		defer answers.Close()
		defer close(w.answers)
		for lines := bufio.NewScanner(answers); lines.Scan(); {
			w.answers <- lines.Text()
		}
	})
	t.Cleanup(func() {
		commands.Close()
		running.Wait()
	})
	select {
	case line := <-w.answers:
		if strings.HasPrefix(line, "error ") {
			return nil, line
		} else if line != "ready" {
			t.Fatalf("the %s worker answered %q, want \"ready\"", w.name, line)
		}
	case <-time.After(patience):
		t.Fatalf("the %s worker did not start within %v", w.name, patience)
	}
	return w, ""
}

// send does not report errors: a dead worker shows when its answer is read.
func (w *worker) send(words ...string) *worker {
	fmt.Fprintln(w.commands, strings.Join(words, " "))
	return w
}

// receive reads an answer that starts with want and returns its token, if any.
func (w *worker) receive(want string) (uint64, error) {
	select {
	case line := <-w.answers:
		got, token, hasToken := strings.Cut(line, " ")
		if got != want {
			return 0, fmt.Errorf("the %s worker answered %q, want %q", w.name, line, want)
		}
		if !hasToken {
			return 0, nil
		}
		return strconv.ParseUint(token, 10, 64)
	case <-time.After(patience):
		return 0, fmt.Errorf("the %s worker did not answer %q within %v", w.name, want, patience)
	}
}

func (w *worker) expect(want string) uint64 {
	w.t.Helper()
	token, err := w.receive(want)
	must(w.t, err)
	return token
}

func (w *worker) expectSilence() {
	w.t.Helper()
	select {
	case line := <-w.answers:
		w.t.Fatalf("the %s worker answered %q while the lock was held", w.name, line)
	case <-time.After(silence):
	}
}

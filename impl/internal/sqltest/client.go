package sqltest

import (
	"context"
	"strings"
	"sync"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Wait starts an Acquire and returns once it has to wait. The test fails if the
// call ends first. The returned function waits for its result.
func Wait(t testing.TB, l lock.Locker, key string) func() (lock.Lease, error) {
	t.Helper()
	var lease lock.Lease
	var err error
	var acquiring sync.WaitGroup
	waited := make(chan bool, 2) // true when the call waits, false when it ends
	acquiring.Go(func() {
		lease, err = l.Acquire(t.Context(), key, lock.WithObserver(lock.ObserverFunc(func(_ context.Context, e lock.Event) {
			if e.Kind == lock.EventWaiting {
				waited <- true
			}
		})))
		waited <- false
	})
	if !<-waited {
		t.Fatalf("Acquire did not wait: %v", err)
	}
	return func() (lock.Lease, error) {
		acquiring.Wait()
		return lease, err
	}
}

// Open calls lock.Open, with time limits that suit a busy machine, and closes the
// client with the test. url must already have a parameter.
func Open(t testing.TB, url string) (lock.Client, error) {
	c, err := lock.Open(t.Context(), url+"&dial=1m&timeout=10s")
	if err == nil {
		t.Cleanup(func() { _ = c.Close() })
	}
	return c, err
}

// Refused fails the test unless opening url gives an error that contains reason.
func Refused(t testing.TB, url, reason string) {
	t.Helper()
	if _, err := Open(t, url); err == nil || !strings.Contains(err.Error(), reason) {
		t.Errorf("Open(%s) = %v, want an error with %q", url, err, reason)
	}
}

// Must ends the test if err is not nil.
func Must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

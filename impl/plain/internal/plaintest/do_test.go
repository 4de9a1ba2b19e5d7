package plaintest

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-sim/lockstep/impl/plain/inrow"
	"github.com/lockstep-sim/lockstep/impl/plain/intable"
	"github.com/lockstep-sim/lockstep/impl/plain/onconsul"
	"github.com/lockstep-sim/lockstep/impl/plain/onetcd"
	"github.com/lockstep-sim/lockstep/impl/plain/onredis"
	"github.com/lockstep-sim/lockstep/impl/plain/onzookeeper"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// plainLock is one of the six public locks.
type plainLock struct {
	file             string
	errHeld, errLost error
	needs            []string // the fields that must not be zero
	embedded, real   func(*testing.T) server
}

var plainLocks = []plainLock{
	{"onredis", onredis.ErrHeld, onredis.ErrLost, []string{"Key", "TTL", "Poll"}, embeddedRedis, realRedis},
	{"intable", intable.ErrHeld, intable.ErrLost, []string{"Key", "TTL", "Poll"}, embeddedTable, realTable},
	{"inrow", inrow.ErrHeld, inrow.ErrLost, []string{"Key"}, nil, realRow},
	{"onzookeeper", onzookeeper.ErrHeld, onzookeeper.ErrLost, []string{"Key", "TTL"}, embeddedZooKeeper, realZooKeeper},
	{"onetcd", onetcd.ErrHeld, onetcd.ErrLost, []string{"Key", "TTL"}, embeddedEtcd, realEtcd},
	{"onconsul", onconsul.ErrHeld, onconsul.ErrLost, []string{"Key", "TTL"}, embeddedConsul, realConsul},
}

var promises = map[string]func(*testing.T, subject){
	"noLostUpdate":    noLostUpdate,
	"renews":          renews,
	"lost":            reportsLoss,
	"lostTwice":       workReturnsTheCause,
	"cancelledCaller": cancelledCaller,
	"workFails":       workFails,
	"workPanics":      workPanics,
	"cancelledHolder": cancelledHolder,
	"missingField":    missingField,
}

// In a bubble, a goroutine that a lock leaves behind fails the very test that started it.
func TestDo_embedded(t *testing.T) {
	for _, l := range plainLocks {
		if l.embedded == nil {
			continue
		}
		run := func(name string, promise func(*testing.T, subject)) {
			t.Run(l.file+"/"+name, func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) { promise(t, l.on(l.embedded(t), name)) })
			})
		}
		for name, promise := range promises {
			run(name, promise)
		}
		run("cancelledWaiter", cancelledWaiter)
		run("lostAtRelease", lostAtRelease)
	}
}

func TestDo_real(t *testing.T) {
	t.Parallel()
	for _, l := range plainLocks {
		t.Run(l.file, func(t *testing.T) {
			t.Parallel()
			server := l.real(t)
			for name, promise := range promises {
				lock := l.on(server, name)
				t.Run(name, func(t *testing.T) {
					t.Parallel()
					promise(t, lock)
				})
			}
		})
	}
}

const (
	// ttl passes in real time on a real server. A request may take a third of it, which must be
	// enough on a busy machine.
	ttl = 2 * realserver.TTL
	// patience bounds a wait that should end by itself.
	patience = time.Minute
)

// subject is a lock on a server, with a key of its own.
type subject struct {
	plainLock
	server
	client client
	key    string
}

func (l plainLock) on(s server, key string) subject {
	return subject{l, s, s.connect(l.file, nil), key}
}

func (l subject) settings(wait time.Duration) settings {
	return settings{Key: l.key, TTL: ttl, Wait: wait, Poll: 10 * time.Millisecond}
}

// do calls Do with a context that never ends, and so hides no leak.
func (l subject) do(wait time.Duration, w work) error {
	return l.client(l.settings(wait))(context.Background(), w)
}

func nothing(context.Context, int64) error { return nil }

func wantError(t *testing.T, what string, got, want error) {
	t.Helper()
	if !errors.Is(got, want) {
		t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

func (l subject) wantFree(t *testing.T) {
	t.Helper()
	wantError(t, "a try afterwards", l.do(0, nothing), nil)
}

func noLostUpdate(t *testing.T, l subject) {
	const workers, rounds = 4, 5
	var counter, lastToken atomic.Int64
	increment := func(_ context.Context, token int64) error {
		read := counter.Load()
		if last := lastToken.Swap(token); token <= last && l.file != "inrow" {
			t.Errorf("token %d follows token %d", token, last)
		}
		wantError(t, "a try during the work", l.do(0, nothing), l.errHeld) // others run meanwhile
		counter.Store(read + 1)
		return nil
	}
	var running sync.WaitGroup
	for range workers {
		running.Go(func() {
			for range rounds {
				wantError(t, "Do", l.do(patience, increment), nil)
			}
		})
	}
	running.Wait()
	if got := counter.Load(); got != workers*rounds {
		t.Errorf("the counter is %d, want %d", got, workers*rounds)
	}
}

func renews(t *testing.T, l subject) {
	err := l.do(0, func(context.Context, int64) error {
		wantError(t, "a wait of more than a TTL", l.do(ttl+time.Second, nothing), l.errHeld)
		return nil
	})
	wantError(t, "the holder's Do", err, nil)
	l.wantFree(t)
}

func reportsLoss(t *testing.T, l subject) {
	wantError(t, "Do", lose(t, l, func(context.Context) error { return errWork }), errWork)
}

func workReturnsTheCause(t *testing.T, l subject) { _ = lose(t, l, context.Cause) }

// lose takes the lock away from a work, which then returns result.
func lose(t *testing.T, l subject, result func(held context.Context) error) error {
	takeAway := l.expire
	if takeAway == nil {
		takeAway = l.remove
	}
	err := l.do(0, func(held context.Context, _ int64) error {
		must(t, takeAway(l.key))
		select {
		case <-held.Done():
		case <-time.After(patience):
		}
		wantError(t, "the cause", context.Cause(held), l.errLost)
		return result(held)
	})
	wantError(t, "Do", err, l.errLost)
	if strings.Count(fmt.Sprint(err), l.errLost.Error()) != 1 {
		t.Errorf("Do = %q, want the loss once", err)
	}
	return err
}

var errWork = errors.New("the work failed")

func workFails(t *testing.T, l subject) {
	wantError(t, "Do", l.do(0, func(context.Context, int64) error { return errWork }), errWork)
	l.wantFree(t)
}

// lostAtRelease needs virtual time, in which the watchdog cannot find the loss first.
func lostAtRelease(t *testing.T, l subject) {
	takeAway := l.remove
	if l.file == "onetcd" { // its release looks only at the lease
		takeAway = l.expire
	}
	for _, result := range []error{nil, errWork} {
		l.key += "-next"
		got := l.do(0, func(context.Context, int64) error {
			must(t, takeAway(l.key))
			return result
		})
		wantError(t, "Do", got, l.errLost)
		if result != nil {
			wantError(t, "Do", got, result)
		}
	}
}

func cancelledCaller(t *testing.T, l subject) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	err := l.client(l.settings(0))(ctx, func(context.Context, int64) error {
		t.Error("the work has begun")
		return nil
	})
	wantError(t, "Do", err, context.Canceled)
}

func workPanics(t *testing.T, l subject) {
	defer func() {
		if got := recover(); got != errWork {
			t.Errorf("recovered %v, want the work's panic", got)
		}
		l.wantFree(t)
	}()
	wantError(t, "Do", l.do(0, func(context.Context, int64) error { panic(errWork) }), nil)
}

func cancelledHolder(t *testing.T, l subject) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	err := l.client(l.settings(0))(ctx, func(held context.Context, _ int64) error {
		cancel()
		wantError(t, "the work's context", held.Err(), context.Canceled)
		wantError(t, "a try before the work has ended", l.do(0, nothing), l.errHeld)
		return nil
	})
	wantError(t, "Do after work that succeeded", err, nil)
	l.wantFree(t)
}

// cancelledWaiter needs virtual time, in which the deadline never falls into a request.
func cancelledWaiter(t *testing.T, l subject) {
	must(t, l.do(0, func(context.Context, int64) error {
		const limit = 15 * time.Millisecond
		ctx, cancel := context.WithTimeout(t.Context(), limit)
		defer cancel()
		began := time.Now()
		wantError(t, "the waiter's Do", l.client(l.settings(patience))(ctx, nothing), context.DeadlineExceeded)
		if took := time.Since(began); took != limit {
			t.Errorf("the waiter gave up after %v, want %v", took, limit)
		}
		return nil
	}))
	l.wantFree(t)
}

func missingField(t *testing.T, l subject) {
	for _, field := range l.needs {
		s := l.settings(0)
		switch field {
		case "Key":
			s.Key = ""
		case "TTL":
			s.TTL = 0
		case "Poll":
			s.Poll = 0
		}
		if err := l.client(s)(t.Context(), nothing); err == nil || !strings.Contains(err.Error(), "a "+field) {
			t.Errorf("Do without a %s: got %v, want an error that names it", field, err)
		}
	}
}

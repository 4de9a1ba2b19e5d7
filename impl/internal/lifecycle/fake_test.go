package lifecycle_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

var (
	errUnsent     = errors.New("not sent")
	errUnanswered = errors.New("no answer")
)

// reply is the outcome of one request. The zero value is an immediate yes.
type reply struct {
	after time.Duration
	no    bool
	err   error
}

var (
	yes        = reply{}
	no         = reply{no: true}
	unsent     = reply{err: errUnsent}
	unanswered = reply{err: errUnanswered}
)

// world is a Keeper with a Claim that gives the listed replies, and then yes.
type world struct {
	*testing.T
	keeper *lifecycle.Keeper
	terms  lifecycle.Terms
	start  time.Time

	waitsThrough func(error) bool

	mu               sync.Mutex
	replies          []reply
	requests, events []string
}

// run runs a test in virtual time.
func run(t *testing.T, replies []reply, test func(*world)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		w := &world{
			T: t, keeper: lifecycle.NewKeeper("fake", clock.Real()), start: time.Now(), replies: replies,
			terms: lifecycle.Terms{Owner: "A", TTL: 30 * time.Second, Drift: time.Second, Timeout: time.Minute},
		}
		defer w.keeper.Close()
		test(w)
	})
}

// send refuses an ended context. A request that was sent cannot be cancelled.
func (w *world) send(ctx context.Context, request string) (bool, error) {
	if ctx.Err() != nil {
		return false, errUnsent
	}
	r := yes
	w.mu.Lock()
	w.requests = append(w.requests, request)
	if len(w.replies) > 0 {
		r, w.replies = w.replies[0], w.replies[1:]
	}
	w.mu.Unlock()
	time.Sleep(r.after)
	return !r.no && r.err == nil, r.err
}

func (w *world) Grant(ctx context.Context) (lifecycle.Answer, error) {
	granted, err := w.send(ctx, "grant")
	return lifecycle.Answer{Granted: granted, Token: 7, HasToken: true}, err
}

func (w *world) Renew(ctx context.Context) (bool, error)   { return w.send(ctx, "renew") }
func (w *world) Release(ctx context.Context) (bool, error) { return w.send(ctx, "release") }
func (w *world) ChangedNothing(err error) bool             { return errors.Is(err, errUnsent) }

func (w *world) Observe(_ context.Context, e lock.Event) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.events = append(w.events, fmt.Sprintf("%s %v", e.Kind, e.Duration))
}

// session is a Hold whose deadline has no timer.
type session struct{ w *world }

func (s session) Deadline() time.Time { return s.w.start.Add(time.Minute) }

func (s session) Renew(ctx context.Context) (time.Time, error) {
	_, err := s.w.Renew(ctx)
	return time.Time{}, err
}

func (s session) Release(ctx context.Context, lost bool) error {
	_, err := s.w.send(ctx, fmt.Sprint("release lost=", lost))
	return err
}

func (w *world) call(ctx context.Context, get func(*lifecycle.Call) (*lifecycle.Lease, error)) (*lifecycle.Lease, error) {
	return w.keeper.Acquire(ctx, "k", lock.Request{Observer: w}, w.waitsThrough, get)
}

func (w *world) try(ctx context.Context) (*lifecycle.Lease, error) {
	return w.call(ctx, func(c *lifecycle.Call) (*lifecycle.Lease, error) { return c.Attempt(ctx, w, w.terms) })
}

func (w *world) lease() *lifecycle.Lease { return w.must(w.try(w.Context())) }

func (w *world) sessionLease() *lifecycle.Lease {
	return w.must(w.call(w.Context(), func(c *lifecycle.Call) (*lifecycle.Lease, error) {
		return c.Start(lock.GrantInfo{Key: "k", Owner: "A"}, session{w}), nil
	}))
}

func (w *world) must(l *lifecycle.Lease, err error) *lifecycle.Lease {
	if err != nil {
		w.Fatal(err)
	}
	return l
}

func (w *world) timeout(d time.Duration) context.Context {
	ctx, cancel := context.WithTimeout(w.Context(), d)
	w.Cleanup(cancel)
	return ctx
}

// wantErr expects all the given kinds, and no other that callers act on.
func (w *world) wantErr(err error, kinds ...error) {
	w.Helper()
	want := errors.Join(kinds...)
	for _, kind := range append(kinds, nil, lock.ErrHeld, lock.ErrNotHeld, lock.ErrUnknownOutcome, lock.ErrClosed) {
		if errors.Is(err, kind) != errors.Is(want, kind) {
			w.Errorf("error %v, want %q", err, kinds)
			return
		}
	}
}

func (w *world) wantLog(log *[]string, want string) {
	w.Helper()
	synctest.Wait()
	w.mu.Lock()
	defer w.mu.Unlock()
	if got := strings.Join(*log, ", "); got != want {
		w.Errorf("got %q, want %q", got, want)
	}
}

func (w *world) wantTime(want time.Duration) {
	w.Helper()
	if got := time.Since(w.start); got != want {
		w.Errorf("%v have passed, want %v", got, want)
	}
}

package redislock_test

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/redis/go-redis/v9/logging"
	"go.uber.org/goleak"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/embedded/redisd"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/internal/dev/testflag"
)

func TestMain(m *testing.M) {
	testflag.MostlyWaiting()
	logging.Disable() // go-redis reports the faults that the tests make
	goleak.VerifyTestMain(m)
}

const (
	key = "lock:order:1"
	// short is a lease that a test waits out, also on a real server.
	short = 120 * time.Millisecond
	// long is a lease that does not run out during a test, however slow the
	// machine is.
	long = time.Minute
	// often is a time between renewals that a test waits out several times.
	often = 10 * time.Millisecond
	// patience is how long a test waits for what must happen.
	patience = 30 * time.Second
)

// store is a Redis that a test talks to. The same tests run on miniredis, in
// virtual time, and on a real server, in real time.
type store struct {
	t       *testing.T
	options func() *redis.Options
	admin   *redis.Client
	clock   clock.Clock // the default for locks; nil in virtual time
	virtual bool        // the test runs in a synctest bubble
}

// onEachStore runs a test on both. On miniredis it runs in a synctest bubble.
func onEachStore(t *testing.T, test func(t *testing.T, s *store)) {
	t.Run("miniredis", func(t *testing.T) { inVirtualTime(t, test) })
	t.Run("redis-server", func(t *testing.T) {
		onRealServer(t, func(t *testing.T, s *store, _ *realserver.RedisServer) { test(t, s) })
	})
}

// onRealServer runs a test on a real server alone.
func onRealServer(t *testing.T, test func(t *testing.T, s *store, server *realserver.RedisServer)) {
	server := realserver.Redis(t)
	s := newStore(t, func() *redis.Options {
		o := redisd.InMemory().Options()
		o.Addr, o.Dialer = server.Addr(), nil
		return o
	})
	s.clock = realserver.PatientClock()
	test(t, s, server)
}

// inVirtualTime runs a test on miniredis alone, with exact times.
func inVirtualTime(t *testing.T, test func(t *testing.T, s *store)) {
	synctest.Test(t, func(t *testing.T) {
		server := redisd.InMemory()
		t.Cleanup(server.Close)
		s := newStore(t, server.Options)
		s.virtual = true
		test(t, s)
	})
}

func newStore(t *testing.T, options func() *redis.Options) *store {
	s := &store{t: t, options: options}
	s.admin, _ = s.client()
	if err := redislock.Load(t.Context(), s.admin); err != nil {
		t.Fatal(err)
	}
	return s
}

// settle waits until every request and message under way has been handled. It does
// nothing on a real server, where a test must not depend on that.
func (s *store) settle() {
	if s.virtual {
		synctest.Wait()
	}
}

// client makes a client of its own, as another process would have, and the wire
// that its requests go over.
func (s *store) client() (*redis.Client, *wire) {
	rdb := redis.NewClient(s.options())
	s.t.Cleanup(func() { _ = rdb.Close() }) // some tests close it themselves
	w := &wire{done: map[string]int{}}
	rdb.AddHook(w)
	return rdb, w
}

// mutex makes a mutex with a client of its own.
func (s *store) mutex(cfg redislock.Config) (*redislock.Mutex, *wire) {
	s.t.Helper()
	return locker(s, redislock.New, cfg)
}

// closeWithTest closes a locker before its client and its server. An Acquire whose context
// ends during a request leaves a clean-up in the background, and only Close waits for it.
func closeWithTest(t *testing.T, locker any) {
	if c, ok := locker.(io.Closer); ok {
		t.Cleanup(func() { _ = c.Close() }) // the test may have cut its connection
	}
}

// owner is what stands in the lock, or empty.
func (s *store) owner(key string) string { return s.admin.Get(context.Background(), key).Val() }

// pttl is what is left of the lock's lease.
func (s *store) pttl(key string) time.Duration {
	return s.admin.PTTL(context.Background(), key).Val()
}

// subscribers is the number of those who listen for a release.
func (s *store) subscribers(key string) int64 {
	channel := "{" + key + "}:released"
	return s.admin.PubSubNumSub(context.Background(), channel).Val()[channel]
}

// eventually waits until a condition holds.
func eventually(t *testing.T, what string, condition func() bool) {
	t.Helper()
	look := time.NewTicker(2 * time.Millisecond)
	defer look.Stop()
	limit := time.NewTimer(patience)
	defer limit.Stop()
	for !condition() {
		select {
		case <-look.C:
		case <-limit.C:
			t.Fatalf("never happened: %s", what)
		}
	}
}

func acquire(t *testing.T, m lock.Locker, opts ...lock.Option) lock.Lease {
	t.Helper()
	lease, err := m.Acquire(t.Context(), key, opts...)
	if err != nil {
		t.Fatalf("Acquire = %v", err)
	}
	return lease
}

func release(t *testing.T, lease lock.Lease) {
	t.Helper()
	if err := lease.Release(t.Context()); err != nil {
		t.Fatalf("Release = %v", err)
	}
}

// checkExpired checks that a fixed lease was over when its successor was granted.
// It compares the deadline, because the timer that closes Done may run late.
func checkExpired(t *testing.T, lease lock.Lease) {
	t.Helper()
	if early := time.Until(lease.Deadline()); early > 0 {
		t.Errorf("the successor got in %v before the lease ended", early)
	}
	eventually(t, "the holder notices", func() bool { return lease.Err() != nil })
}

// acquisition is an Acquire in a goroutine of its own.
type acquisition struct {
	lease lock.Lease
	err   error
	done  chan struct{}
}

func start(ctx context.Context, m lock.Locker, opts ...lock.Option) *acquisition {
	return startOn(ctx, m, key, opts...)
}

func startOn(ctx context.Context, m lock.Locker, key string, opts ...lock.Option) *acquisition {
	a := &acquisition{done: make(chan struct{})}
	go func() {
		defer close(a.done)
		a.lease, a.err = m.Acquire(ctx, key, opts...)
	}()
	return a
}

// ended reports whether the Acquire has returned.
func (a *acquisition) ended() bool {
	select {
	case <-a.done:
		return true
	default:
		return false
	}
}

// result waits for the end of the Acquire.
func (a *acquisition) result(t *testing.T) (lock.Lease, error) {
	t.Helper()
	select {
	case <-a.done:
	case <-time.After(patience):
		t.Fatal("Acquire did not return")
	}
	return a.lease, a.err
}

// granted waits for the lease.
func (a *acquisition) granted(t *testing.T) lock.Lease {
	t.Helper()
	lease, err := a.result(t)
	if err != nil {
		t.Fatalf("Acquire = %v", err)
	}
	return lease
}

// warnings is an observer that keeps the latest warning.
type warnings struct{ last atomic.Value }

func (w *warnings) Observe(_ context.Context, e lock.Event) {
	if e.Kind == lock.EventWarning {
		w.last.Store(e.Err.Error())
	}
}

func (w *warnings) text() string {
	text, _ := w.last.Load().(string)
	return text
}

// wire sees every request of one client, and can have faults.
type wire struct {
	mu    sync.Mutex
	log   []string
	done  map[string]int
	fault func(ctx context.Context, name string, send func() error) error
}

// requests is what was sent, by the name of the command or of the script.
func (w *wire) requests() []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(w.log)
}

// count includes requests that are still on their way to the server.
func (w *wire) count(name string) (n int) {
	for _, r := range w.requests() {
		if r == name {
			n++
		}
	}
	return n
}

// answered counts the requests that have returned since the client was made.
func (w *wire) answered(name string) int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.done[name]
}

// forget empties the record of sent requests.
func (w *wire) forget() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.log = nil
}

// fail makes f decide what becomes of every request from now on; nil ends it.
func (w *wire) fail(f func(ctx context.Context, name string, send func() error) error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.fault = f
}

// DialHook implements redis.Hook.
func (w *wire) DialHook(next redis.DialHook) redis.DialHook { return next }

// ProcessPipelineHook implements redis.Hook.
func (w *wire) ProcessPipelineHook(next redis.ProcessPipelineHook) redis.ProcessPipelineHook {
	return next
}

// ProcessHook implements redis.Hook.
func (w *wire) ProcessHook(next redis.ProcessHook) redis.ProcessHook {
	return func(ctx context.Context, cmd redis.Cmder) error {
		name := requestName(cmd)
		if name == "HELLO" || name == "INFO" || name == "TIME" || isProbe(cmd) { // the set-up of a connection, and the check of the server
			return next(ctx, cmd)
		}
		w.mu.Lock()
		w.log = append(w.log, name)
		fault := w.fault
		w.mu.Unlock()
		defer func() {
			w.mu.Lock()
			defer w.mu.Unlock()
			w.done[name]++
		}()
		send := func() error { return next(ctx, cmd) }
		if fault == nil {
			return send()
		}
		err := fault(ctx, name, send)
		cmd.SetErr(err)
		return err
	}
}

// isProbe reports whether the check of the server sends cmd to try its rights.
func isProbe(cmd redis.Cmder) bool {
	args := cmd.Args()
	keyless := len(args) == 3 && strings.HasPrefix(cmd.Name(), "eval")
	return keyless || len(args) > 1 && strings.HasPrefix(fmt.Sprint(args[1]), "lockstep-check-")
}

func requestName(cmd redis.Cmder) string {
	name := strings.ToUpper(cmd.Name())
	if name != "EVALSHA" {
		return name
	}
	for _, s := range redislock.Scripts() {
		if s.SHA == cmd.Args()[1] {
			return s.Name
		}
	}
	return name
}

// The tests' wrappers embed these interfaces. For each type that embeds a whole go-redis client,
// Go generates over a thousand methods, which takes seconds.
type (
	singleClient interface {
		redislock.Client
		Options() *redis.Options
	}
	ringClient interface {
		redislock.Client
		GetShardClientForKey(key string) (*redis.Client, error)
		GetShardClients() []*redis.Client
		SetAddrs(addrs map[string]string)
		Close() error
	}
)

package demo

import (
	"bytes"
	"context"
	"database/sql"
	"errors"
	"io"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/embedded/redisd"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/internal/extras/demo/contest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// brief is a demo that takes as long as it needs to show something.
func brief(target string, out *bytes.Buffer) Options {
	return Options{Target: target, Workers: 4, Duration: 600 * time.Millisecond, Out: out}
}

func TestNothingIsLostOnARealLock(t *testing.T) {
	for _, target := range []string{"redis", "table", "row", "zookeeper", "etcd", "consul"} {
		t.Run(target, func(t *testing.T) {
			var out bytes.Buffer
			r, err := Run(t.Context(), brief(target, &out))
			if err != nil || r.Lost() != 0 || r.Increments == 0 || r.Overlaps != 0 {
				t.Errorf("%+v, %v", r, err)
			}
			for _, want := range []string{
				`(?m)^embedded ` + target + `, 4 workers, one lock, 600 ms$`, `(?m)^requests +[2-5] alone, \d+\.\d contended$`,
				`(?m)^lost updates +0$`,
				`(?m)^server +embedded: do not compare systems`, `(?m)^The lock kept the workers apart: no update was lost\.\n\z`,
			} {
				if !regexp.MustCompile(want).MatchString(out.String()) {
					t.Errorf("no %s in\n%s", want, &out)
				}
			}
			if strings.Contains(out.String(), "ended early") {
				t.Errorf("it ran to its end:\n%s", &out)
			}
		})
	}
}

func TestWithoutTheLockTheLossIsTold(t *testing.T) {
	var out bytes.Buffer
	o := brief("redis", &out)
	o.NoLock = true
	r, err := Run(t.Context(), o)
	if err != nil || r.Lost() <= 0 || r.Traffic.Requests != 0 {
		t.Errorf("%+v, %v", r, err)
	}
	if text := Loss(o, r); !strings.Contains(text, "--no-lock") || strings.Contains(out.String(), "kept the workers apart") {
		t.Errorf("%q after\n%s", text, &out)
	}
}

func TestTheEndOfTheContextGivesTheVerdictSoFar(t *testing.T) {
	var out bytes.Buffer
	o := brief("redis", &out)
	o.Duration = time.Hour
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	granted := regexp.MustCompile(`; [1-9]\d* grants/s`)
	o.Out = io.MultiWriter(&out, onWrite(func([]byte) {
		if granted.Match(out.Bytes()) {
			cancel()
		}
	}))
	r, err := Run(ctx, o)
	if err != nil || r.Increments == 0 {
		t.Errorf("%+v, %v", r, err)
	}
	if !strings.Contains(out.String(), "ended early   after ") || !strings.Contains(out.String(), "no update was lost.") {
		t.Errorf("the verdict is\n%s", &out)
	}
}

func TestAContextThatIsOverIsAnError(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	var out bytes.Buffer
	if _, err := Run(ctx, brief("redis", &out)); !errors.Is(err, context.Canceled) || out.Len() > 0 {
		t.Errorf("%v after %q", err, &out)
	}
}

func TestOnlyALockThatIsTakenIsCalledSo(t *testing.T) {
	server, err := redisd.Listen()
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	const taken = "somebody else holds the lock"
	if _, err := Run(t.Context(), brief(server.URL()+"?timeout=1ns", new(bytes.Buffer))); err == nil || strings.Contains(err.Error(), taken) {
		t.Errorf("no request is answered in time: %v", err)
	}
	rdb := server.Client()
	defer rdb.Close()
	if err := rdb.Set(t.Context(), contest.Key, "another", 0).Err(); err != nil {
		t.Fatal(err)
	}
	// The deadline passes once the demo waits. During a request the outcome would be unknown.
	ctx := expiring{context.Background(), make(chan struct{})}
	go func() {
		defer close(ctx.done)
		for tick := time.Tick(time.Millisecond); t.Context().Err() == nil; <-tick {
			if rdb.Exists(t.Context(), "{"+contest.Key+"}:waiters").Val() == 1 {
				return
			}
		}
	}()
	if _, err := Run(ctx, brief(server.URL(), new(bytes.Buffer))); err == nil || !strings.Contains(err.Error(), taken) {
		t.Errorf("another has the lock: %v", err)
	}
}

// expiring is a context whose deadline passes when done is closed.
type expiring struct {
	context.Context
	done chan struct{}
}

func (c expiring) Done() <-chan struct{} { return c.done }

func (c expiring) Err() error {
	select {
	case <-c.done:
		return context.DeadlineExceeded
	default:
		return nil
	}
}

func TestAFailingOutputEndsIt(t *testing.T) {
	full := errors.New("no space left on device")
	o := brief("redis", nil)
	o.Duration, o.Out = time.Hour, failing{full}
	if _, err := Run(t.Context(), o); !errors.Is(err, full) {
		t.Errorf("got %v", err)
	}
}

type failing struct{ err error }

func (f failing) Write([]byte) (int, error) { return 0, f.err }

func TestLossNamesTheCulprit(t *testing.T) {
	lossy := contest.Snapshot{Increments: 10, Value: 7}
	for _, tt := range []struct {
		o    Options
		r    contest.Snapshot
		want string
	}{
		{Options{}, contest.Snapshot{Increments: 10, Value: 10}, ""},
		{Options{}, lossy, "3 of 10 updates were lost although every worker held the lock"},
		{Options{}, contest.Snapshot{Increments: 10, Value: 9, Overlaps: 2, Losses: 24},
			"1 of 10 updates were lost: 24 leases ended before the work did; a longer --ttl makes that rare, fencing makes it harmless"},
		{Options{}, contest.Snapshot{Increments: 10, Value: 9, Overlaps: 2}, "1 of 10 updates were lost: two workers were inside at the same time, 2 times"},
		{Options{NoLock: true}, lossy, "3 of 10 updates were lost: without the lock (--no-lock) nothing keeps the workers apart"},
	} {
		if got := Loss(tt.o, tt.r); got != tt.want {
			t.Errorf("got %q, want %q", got, tt.want)
		}
	}
}

func TestTheVerdictAgreesWithItsFigures(t *testing.T) {
	for _, tt := range []struct {
		noLock                 bool
		done, losses, overlaps int64
		want                   string
	}{
		{false, 5, 0, 0, "The lock kept the workers apart: no update was lost."},
		{false, 0, 0, 0, "Nothing was incremented in that time."},
		{true, 5, 0, 3, "No update was lost, by luck: there was no lock."},
		{false, 5, 1, 1, "No update was lost, by luck: 1 lease ended before the work did; a longer --ttl makes that rare, fencing makes it harmless."},
		{false, 5, 0, 1, "No update was lost, by luck: two workers were inside at the same time, once."},
		{false, 0, 9, 0, "Nothing was incremented: 9 leases ended before the work did; a longer --ttl makes that rare, fencing makes it harmless."},
	} {
		var out bytes.Buffer
		s := session{Options: Options{Duration: time.Second, NoLock: tt.noLock, Out: &out}}
		r := contest.Snapshot{Elapsed: time.Second, Increments: tt.done, Value: tt.done, PerWorker: []int64{tt.done}, Losses: tt.losses, Overlaps: tt.overlaps}
		if err := s.writeVerdict(r); err != nil || !strings.HasSuffix(out.String(), tt.want+"\n") {
			t.Errorf("%v:\n%s", err, &out)
		}
	}
}

// unfair grants the lock at once, or never if starves is set.
type unfair struct {
	lock.Locker
	starves bool
}

func (u unfair) Acquire(ctx context.Context, _ string, _ ...lock.Option) (lock.Lease, error) {
	if u.starves {
		<-ctx.Done()
		return nil, ctx.Err()
	}
	return localLease{lock.NewGrant(clock.Real(), lock.GrantInfo{})}, nil
}

type localLease struct{ *lock.Grant }

func (localLease) Release(context.Context) error { return nil }

func TestWriteVerdict_starvedWorkers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		lockers := []lock.Locker{unfair{}, unfair{starves: true}, unfair{starves: true}}
		c := contest.New(contest.Config{Duration: time.Second}, lockers)
		c.Run(t.Context())
		var out bytes.Buffer
		s := session{Options: Options{Duration: time.Second, Out: &out}}
		if err := s.writeVerdict(c.Snapshot()); err != nil {
			t.Fatal(err)
		}
		for _, want := range []string{", max 1 s\n", "\n2 of 3 workers starved: "} {
			if !strings.Contains(out.String(), want) {
				t.Errorf("no %q in\n%s", want, &out)
			}
		}
	})
}

func TestRun_rowOnPostgres(t *testing.T) {
	var out bytes.Buffer
	o := brief(realserver.Postgres(t).DSN(), &out)
	o.Row = true
	r, err := Run(t.Context(), o)
	if err != nil || r.Lost() != 0 || r.Increments == 0 || !strings.HasPrefix(out.String(), "row on postgres://") {
		t.Errorf("%v after\n%s", err, &out)
	}
	o.Target += "&password=Sek&aZq=1"
	if _, err := Run(t.Context(), o); err == nil || strings.Contains(err.Error(), "aZq") {
		t.Errorf("with a badly escaped password: %v", err)
	}
}

func TestRun_rowTakesTheDriversURLs(t *testing.T) {
	server := realserver.Postgres(t)
	db, err := sql.Open("pgx", server.DSN())
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if _, err := db.Exec(`CREATE SCHEMA "Shop"`); err != nil {
		t.Fatal(err)
	}
	for _, params := range []string{"schema=public", "pool_max_conns=5", "dial=30s", "currentSchema=public", "schema=Shop&accept=several-servers"} {
		var out bytes.Buffer
		o := brief(server.DSN()+"&"+params, &out)
		o.Row = true
		if r, err := Run(t.Context(), o); err != nil || r.Lost() != 0 || r.Increments == 0 {
			t.Errorf("%s: %v after\n%s", params, err, &out)
		}
	}
	const query = `SELECT string_agg(schemaname || '.' || tablename, ' ' ORDER BY schemaname) FROM pg_tables
		WHERE tablename LIKE 'lockstep%'`
	const want = "Shop.lockstep_rows public.lockstep_rows"
	var tables string
	if err := db.QueryRow(query).Scan(&tables); err != nil || tables != want {
		t.Errorf("the demo left the tables %q (%v), want %q", tables, err, want)
	}
}

package survival

import (
	"context"
	"crypto/rand"
	"database/sql/driver"
	"errors"
	"path"
	"strings"
	"sync"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
)

func TestFailures(t *testing.T) {
	realserver.Slow(t)
	g := group{t: t}
	defer g.Wait()
	for name, start := range stores {
		if cast := castOf(t, name, runs); len(cast) > 0 {
			g.run(name, func(t *testing.T) { start(t).suffer(t, cast) })
		}
	}
}

// The clusters take turns, because elections need a share of the machine.
func TestDeployment_failures(t *testing.T) {
	realserver.Slow(t)
	sweep.Only(t)
	for name, start := range stores {
		if clusters[name] != nil {
			start = clusters[name]
		}
		if cast := castOf(t, name, runsLong); len(cast) > 0 {
			t.Run(name, func(t *testing.T) { start(t).suffer(t, cast) })
		}
	}
}

// castOf returns, by failure, the kinds of a store that have the given cell in [list].
func castOf(t *testing.T, store, cell string) map[string][]string {
	cast := map[string][]string{}
	for p, c := range readList(t) {
		if c == cell && path.Dir(p.kind) == store {
			cast[p.failure] = append(cast[p.failure], p.kind)
		}
	}
	return cast
}

type failure struct {
	play func(scene)
	// disturbs means that the failure strikes all clients of a server, so no other may run beside it.
	disturbs bool
}

func (s store) suffer(t *testing.T, cast map[string][]string) {
	g := group{t: t}
	for name, names := range cast {
		if m := failures[name]; !m.disturbs {
			g.run(name, func(t *testing.T) { m.play(scene{t, s, names}) })
		}
	}
	g.Wait()
	for name, names := range cast {
		if m := failures[name]; m.disturbs {
			t.Run(name, func(t *testing.T) { m.play(scene{t, s, names}) })
		}
	}
}

// scene is one failure on one store.
type scene struct {
	t *testing.T
	store
	cast []string // names of kinds
}

// inTurn plays a subtest for each kind, one after the other.
func (s scene) inTurn(play func(*trial)) {
	for _, name := range s.cast {
		s.run(name, play, nil)
	}
}

// atOnce plays a subtest for each kind, all at the same time. They share the steps: each step runs
// once, when all subtests have called [trial.step] or have ended.
func (s scene) atOnce(play func(*trial), steps ...func()) {
	var running sync.WaitGroup
	defer running.Wait()
	arrived, done := make([]sync.WaitGroup, len(steps)), make([]chan struct{}, len(steps))
	for i := range steps {
		arrived[i].Add(len(s.cast))
		done[i] = make(chan struct{})
	}
	aborted := make(chan struct{}) // a step may fail the test
	finished := false
	defer func() {
		if !finished {
			close(aborted)
		}
	}()
	for _, name := range s.cast {
		running.Go(func() {
			next := 0
			s.run(name, play, func(t *testing.T) {
				arrived[next].Done()
				next++
				select {
				case <-done[next-1]:
				case <-aborted:
					t.Skip("a step has failed")
				}
			})
			for ; next < len(steps); next++ {
				arrived[next].Done()
			}
		})
	}
	for i, step := range steps {
		arrived[i].Wait()
		step()
		close(done[i])
	}
	finished = true
}

func (s scene) run(name string, play func(*trial), step func(*testing.T)) {
	s.t.Run(path.Base(name), func(t *testing.T) { play(&trial{t, kinds[name], name, func() { step(t) }}) })
}

// trial is one pair of lock and failure.
type trial struct {
	*testing.T
	kind
	name string
	step func() // see [scene.atOnce]
}

// in returns the trial for a subtest.
func (tr trial) in(t *testing.T) *trial {
	tr.T = t
	return &tr
}

// rivalName returns the kind that this one must exclude.
func (tr *trial) rivalName() string { return strings.Replace(tr.name, "/reader", "/writer", 1) }

func (tr *trial) victim(at target, p pace) lock.Client { return tr.connect(tr.name, at.paced(p)) }
func (tr *trial) rival(at target) lock.Client          { return tr.connect(tr.rivalName(), at.paced(calm)) }

func (tr *trial) connect(name string, at target) lock.Client {
	tr.Helper()
	awaitLull()
	c, err := kinds[name].open(tr.Context(), at)
	if errors.Is(err, context.DeadlineExceeded) || errors.Is(err, driver.ErrBadConn) { // a busy machine
		c, err = kinds[name].open(tr.Context(), at)
	}
	must(tr.T, err)
	return closeLater(tr.T, c)
}

// proxied returns a target that leads through a new proxy.
func (tr *trial) proxied(at target) (target, *proxy) {
	p := newProxy(tr.T, at.Hosts)
	at.Hosts = strings.Split(p.hosts(), ",")
	return at, p
}

// hold takes a new lock.
func (tr *trial) hold(l lock.Locker) *call {
	tr.Helper()
	return acquire(tr.T, l, newName()).granted()
}

// try asks for a lock once, and releases a grant.
func (tr *trial) try(l lock.Locker, key string) error {
	ctx, cancel := context.WithTimeout(tr.Context(), hangLimit)
	defer cancel()
	lease, err := l.TryAcquire(ctx, key)
	if err == nil {
		_ = lease.Release(ctx) // only the grant matters
	}
	return err
}

// excludes checks that the rival does not get the lock while the lease lasts.
func (tr *trial) excludes(lease lock.Lease, rival lock.Locker) {
	tr.Helper()
	if lease.Err() == nil && tr.try(rival, lease.Key()) == nil && lease.Err() == nil {
		tr.Error("two holders")
	}
}

// recovers checks that l gets a new lock, and that this excludes the rival. A plain lock may take several calls.
func (tr *trial) recovers(l, rival lock.Locker) {
	tr.Helper()
	if !tr.plain {
		tr.excludes(tr.hold(l).lease, rival)
		return
	}
	eventually(tr.T, func() error {
		ctx, cancel := context.WithTimeout(tr.Context(), outage)
		defer cancel()
		lease, err := l.Acquire(ctx, newName())
		if err == nil {
			tr.excludes(lease, rival)
		}
		return err
	})
}

// newName returns a unique name for a key, a user or a database.
func newName() string { return "n" + strings.ToLower(rand.Text()) }

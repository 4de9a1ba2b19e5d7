package engine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// admissions knows which servers of a Locker have passed their check. No other server is asked
// for a lock, so one that is down at first is checked when it comes up.
type admissions struct {
	locker *Locker
	listed []atomic.Bool // by client: it has named its shards

	mu     sync.Mutex
	latest map[serverID]admission
	warned map[serverID]bool
	runIDs map[string]int // the client that leads to each server
}

// serverID names a server by its client and, behind a cluster client or a Ring, by its address.
type serverID struct {
	client int
	addr   string
}

// admission is one check of one server. Its error is a refusal, or else why it got no answer.
type admission struct {
	*lifecycle.CheckRun
	began time.Time
}

// recheckAfter is how long a Redlock goes on without a refused server before it checks that server again.
const recheckAfter = time.Second

// answered reports whether err is the verdict of a check.
func answered(err error) bool { return err == nil || isRefusal(err) }

// checkFirst is the lifecycle.Check of a Locker. It needs the answers of a majority of the clients.
// One unsafe server refuses the lock, while a minority that cannot release only loses its votes.
func (a *admissions) checkFirst(ctx context.Context) (lifecycle.Verdict, error) {
	l := a.locker
	n := len(l.servers)
	errs := l.askUntil(ctx, n, n/2+1, func(ctx context.Context, i int) error { return a.checkClient(ctx, l.servers[i]) })
	var failures []error
	for i, err := range errs {
		if err == nil {
			continue
		}
		if n > 1 {
			err = fmt.Errorf("server %d: %w", i+1, err)
		}
		if isRefusal(err) && !errors.Is(err, errNoRight) {
			return lifecycle.Verdict{Refusal: err}, nil
		}
		failures = append(failures, err)
	}
	switch {
	case n-len(failures) > n/2:
		return lifecycle.Verdict{}, nil
	case isRefusal(failures[0]):
		return lifecycle.Verdict{Refusal: failures[0]}, nil
	}
	return lifecycle.Verdict{}, failures[0]
}

// checkClient checks all servers of c's client, of which one must answer.
func (a *admissions) checkClient(ctx context.Context, c Conn) error {
	if cause := c.movesKeys(); cause != nil && a.locker.cfg.Accept&lock.RiskSeveralServers == 0 {
		return refusal{lifecycle.Unless(0, lock.RiskSeveralServers, cause)}
	}
	listing, cancel := c.clk.WithTimeout(ctx, lifecycle.CheckTimeout(a.locker.cfg.RequestTimeout))
	defer cancel()
	shards, err := c.shards(listing)
	if err != nil {
		return err
	}
	a.listed[c.index].Store(true)
	errs := a.locker.askUntil(ctx, len(shards), 1, func(ctx context.Context, i int) error { return a.start(ctx, c, shards[i], false).Wait(ctx) })
	if i := slices.IndexFunc(errs, isRefusal); i >= 0 {
		return errs[i]
	}
	if slices.Contains(errs, nil) {
		return nil
	}
	return cmp.Or(append(errs, ErrNotSent)...)
}

// askUntil runs n checks concurrently. Once enough of them have a verdict, the rest get the time
// of one request, so that a silent server does not hold up the lock.
func (l *Locker) askUntil(ctx context.Context, n, enough int, check func(context.Context, int) error) []error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var (
		errs     = make([]error, n)
		verdicts atomic.Int64
		timer    clock.Timer
	)
	lifecycle.Together(l.clk, n, func(i int) {
		errs[i] = check(ctx, i)
		if answered(errs[i]) && verdicts.Add(1) == int64(enough) {
			timer = l.clk.AfterFunc(l.requestTimeout(), cancel)
		}
	})
	if timer != nil {
		timer.Stop()
	}
	return errs
}

func (l *Locker) requestTimeout() time.Duration {
	return cmp.Or(l.kind.Needs.Timeout, lifecycle.RequestTimeout(l.cfg.RequestTimeout, l.cfg.TTL))
}

// Admit returns nil if the server that stores s.Key has passed its check. If need be it starts
// that check and waits s.Timeout for it. Every error is [ErrNotSent].
func (c Conn) Admit(ctx context.Context, s Spec) error {
	a := c.admissions
	if a == nil {
		return nil
	}
	if c.cluster != nil && !a.listed[c.index].Load() { // go-redis would ask for the slots without a limit
		ctx, cancel := c.clk.WithTimeout(ctx, s.Timeout)
		defer cancel()
		if err := a.checkClient(ctx, c); err != nil {
			return fmt.Errorf("%w: %w", ErrNotSent, err)
		}
	}
	shard, err := c.shardOf(ctx, s.Key)
	if err == nil {
		ad := a.start(ctx, c, shard, len(a.locker.servers) > 1)
		if ad.Done.IsSet() && ad.Err == nil {
			return nil
		}
		ctx, cancel := c.clk.WithTimeout(ctx, s.Timeout)
		defer cancel()
		err = ad.Wait(ctx)
	}
	switch {
	case err == nil:
		return nil
	case isRefusal(err):
		a.warnOnce(serverID{c.index, shard.addr}, err)
		err = lifecycle.Also(lock.ErrUnsafeServer, err)
	case c.cluster != nil:
		c.cluster.ReloadState(ctx) // a replica may have taken over
	}
	return fmt.Errorf("%w: %w", ErrNotSent, err)
}

// start returns the check that has passed or is running, or else a new one. It runs in the
// background, because a Redlock gives a server less time than a check may need. With keepRefusal
// it also returns a recent refusal.
func (a *admissions) start(ctx context.Context, c, shard Conn, keepRefusal bool) admission {
	l, id := a.locker, serverID{c.index, shard.addr}
	a.mu.Lock()
	defer a.mu.Unlock()
	switch ad, known := a.latest[id]; {
	case !known:
	case !ad.Done.IsSet(), ad.Err == nil, keepRefusal && isRefusal(ad.Err) && l.clk.Now().Sub(ad.began) < recheckAfter:
		return ad
	}
	values := context.WithoutCancel(ctx)
	run := l.keeper.StartCheck(values, func(ctx context.Context) error {
		runID, err := checker{shard, lifecycle.CheckTimeout(l.cfg.RequestTimeout)}.check(ctx, l.kind.Needs, l.cfg)
		twice := lifecycle.Unless(l.cfg.Accept, lock.RiskDataLoss, errSameServer)
		if err == nil && twice != nil && !a.claim(runID, c.index) {
			return refusal{twice}
		}
		return err
	})
	a.latest[id] = admission{run, l.clk.Now()}
	return a.latest[id]
}

// claim reports whether client is the first that leads to the server with runID.
func (a *admissions) claim(runID string, client int) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	if first, known := a.runIDs[runID]; known && runID != "" {
		return first == client
	}
	a.runIDs[runID] = client
	return true
}

// warnOnce reports a server that a Redlock goes on without.
func (a *admissions) warnOnce(id serverID, cause error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if len(a.locker.servers) > 1 && !a.warned[id] {
		a.warned[id] = true
		a.locker.keeper.WarnLater(fmt.Errorf("server %d has no vote: %w", id.client+1, cause))
	}
}

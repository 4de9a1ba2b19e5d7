// Code generated from impl/plain/onconsul/lock.go. DO NOT EDIT.

package onconsul

import "github.com/lockstep-sim/lockstep/sim/internal/twin"

//line ../../../../../impl/plain/onconsul/lock.go:5

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/hashicorp/consul/api"
)

var (
	// ErrHeld means that the lock is not free, and Wait is over.
	ErrHeld = twin.ErrHeld
	// ErrLost means that the lock ended before we released it.
	ErrLost = twin.ErrLost
)

// Lock describes a lock. Set every field; only Wait may be zero.
type Lock struct {
	Consul *api.Client
	Key    string        // the lock's name
	TTL    time.Duration // of the session, and its lock-delay; try 15 s
	Wait   time.Duration // how long to wait for the lock; 0 tries once
}

// Work runs under the lock. It must stop as soon as ctx ends, because the
// lock is then lost (the cause is ErrLost) or no longer renewed.
//
// Each holder gets a higher token. Send it with every write, and let the
// storage refuse one that is lower than the highest it has seen.
type Work func(ctx context.Context, token int64) error

// session is a countdown in Consul. When it ends, it loses its keys.
type session struct {
	id   string
	sent time.Time // when we last asked; Consul starts the TTL no sooner
}

// Do takes the lock, calls work, and releases the lock. It returns the
// first error, such as ErrHeld, ErrLost, or the one from work.
func (l Lock) Do(ctx context.Context, work Work) (err error) {
	if l.Key == "" || l.TTL <= 0 {
		return errors.New("the lock needs a Key and a TTL")
	}
	ours, err := l.open(ctx)
	if err != nil {
		return err
	}
	defer l.destroy(ctx, ours)

	// Renew from now on: a waiter needs its session too.
	held, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	twin.Go(ctx, l.watchdog, held, ours, func() { stop(ErrLost) })

	// "consul lock" and api.Lock refuse a key without these flags.
	key := &api.KVPair{Key: l.Key, Flags: api.LockFlagValue}
	key.Session = ours.id
	token, err := l.acquire(held, key)
	if err == nil {
		defer func() { err = cmp.Or(err, l.release(ctx, key)) }()
		err = work(held, token)
	}
	return cmp.Or(context.Cause(held), err) // the first that is not nil
}

// open creates a session that depends on its TTL, not on health checks.
func (l Lock) open(ctx context.Context) (session, error) {
	ctx, cancel := twin.WithTimeout(ctx, l.TTL/3)
	defer cancel()
	sent := twin.Now(ctx)
	entry := &api.SessionEntry{TTL: l.TTL.String(), LockDelay: l.TTL}
	sessions := l.Consul.Session()
	id, _, err := sessions.CreateNoChecks(entry, writeOptions(ctx))
	return session{id, sent}, err
}

// acquire tries again and again, until Wait is over. It returns the token.
func (l Lock) acquire(ctx context.Context, key *api.KVPair) (int64, error) {
	giveUp := twin.Now(ctx).Add(l.Wait)
	for {
		_, _, err := l.Consul.KV().Acquire(key, writeOptions(ctx))
		if err != nil {
			return 0, err
		}
		// Acquire says only yes or no. The key also has the token.
		current, _, err := l.Consul.KV().Get(l.Key, queryOptions(ctx))
		switch {
		case err != nil:
			return 0, err
		case current != nil && current.Session == key.Session:
			return int64(current.ModifyIndex), nil // grows with every write
		case twin.Until(ctx, giveUp) <= 0:
			return 0, ErrHeld
		}
		l.await(ctx, current, giveUp)
	}
}

// await returns when another attempt may succeed, or else at giveUp.
func (l Lock) await(ctx context.Context, k *api.KVPair, giveUp time.Time) {
	ctx, cancel := twin.WithTimeout(ctx, twin.Until(ctx, giveUp))
	defer cancel()
	if k == nil || k.Session == "" {
		// The key may be in its lock-delay, whose end wakes nobody.
		sleepUntil(ctx, twin.Now(ctx).Add(time.Second))
		return
	}
	blocking := queryOptions(ctx)
	blocking.WaitIndex = k.ModifyIndex // answer only once the key changes

	// Whatever the answer is, the next attempt will find out more.
	_, _, _ = l.Consul.KV().Get(l.Key, blocking)
}

// watchdog renews the session every third of its TTL, until ctx ends. It
// calls lost if the session is gone, or if a TTL passes without renewal.
func (l Lock) watchdog(ctx context.Context, ours session, lost func()) {
	// This timer fires on time even while Consul does not answer.
	expiry := twin.AfterFunc(ctx, twin.Until(ctx, ours.sent.Add(l.TTL)), lost)
	defer expiry.Stop()
	for sleepUntil(ctx, ours.sent.Add(l.TTL/3)) {
		ours.sent = twin.Now(ctx)
		err := l.renew(ctx, ours)
		if err == nil {
			expiry.Reset(twin.Until(ctx, ours.sent.Add(l.TTL)))
		} else if err == ErrLost {
			lost()
			return
		} // After any other error, the next try may still be in time.
	}
}

func (l Lock) renew(ctx context.Context, ours session) error {
	ctx, cancel := twin.WithTimeout(ctx, l.TTL/3)
	defer cancel()
	found, _, err := l.Consul.Session().Renew(ours.id, writeOptions(ctx))
	if err == nil && found == nil {
		return ErrLost
	}
	return err
}

// release frees the key at once, even if the caller has cancelled ctx.
// Ending the session would free it too, but only after the lock-delay.
func (l Lock) release(ctx context.Context, key *api.KVPair) error {
	ctx, cancel := twin.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	released, _, err := l.Consul.KV().Release(key, writeOptions(ctx))
	if err == nil && !released {
		return ErrLost
	}
	return err
}

// destroy ends the session. If that fails, the session expires by itself.
func (l Lock) destroy(ctx context.Context, ours session) {
	ctx, cancel := twin.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	_, _ = l.Consul.Session().Destroy(ours.id, writeOptions(ctx))
}

// The Consul client takes a context in the options of each request.

func writeOptions(ctx context.Context) *api.WriteOptions {
	return new(api.WriteOptions).WithContext(ctx)
}

func queryOptions(ctx context.Context) *api.QueryOptions {
	return new(api.QueryOptions).WithContext(ctx)
}

// sleepUntil waits until t. It returns false if ctx ends first.
func sleepUntil(ctx context.Context, t time.Time) bool {
	switch twin.Select(ctx, twin.After(ctx, twin.Until(ctx, t)), ctx.Done()) {
	case 0:
	case 1:
	}
	return ctx.Err() == nil
}

// Code generated from impl/plain/onconsul/lock.go. DO NOT EDIT.

package locks

import "github.com/lockstep-sim/lockstep/sim/internal/twin"

//line ../../../../impl/plain/onconsul/lock.go:5

import (
	"context"
	"errors"
	"time"

	"github.com/hashicorp/consul/api"
)

var (
	// ErrHeld means that no try within Wait found the lock free. If ctx
	// ends first, even on a busy lock, you get the error of ctx instead.
	ErrOnconsulHeld = twin.ErrHeld
	// ErrLost means that the lock, or our wait for it, ended early.
	ErrOnconsulLost = twin.ErrLost
)

// Lock describes a lock. Set every field; only Wait may be zero.
type OnconsulLock struct {
	Consul *api.Client
	Key    string        // the lock's name
	TTL    time.Duration // of the session, from 10 to 60 s; try 15 s
	Wait   time.Duration // how long to wait for the lock; 0 tries once
}

// Work runs under the lock. It must stop as soon as ctx ends, because the
// lock is then lost (the cause is ErrLost) or no longer renewed.
//
// Each holder gets a higher token. Send it with every write, and let the
// storage refuse one that is lower than the highest it has seen.
type OnconsulWork func(ctx context.Context, token int64) error

// session is a countdown in Consul. When it ends, it loses its keys.
type onconsulSession struct {
	id   string
	sent time.Time // when we sent the request that began the TTL
}

// Do takes the lock, calls work, and releases the lock. Its error joins
// those of work and of the release. If the lock was lost, the error matches
// ErrLost, even if work succeeded: another holder may have worked too.
func (l OnconsulLock) Do(ctx context.Context, work OnconsulWork) (err error) {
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
	twin.Go(ctx, l.watchdog, held, ours, func() { stop(ErrOnconsulLost) })

	token, err := l.acquire(held, ours)
	if err == nil {
		defer func() { err = onconsulCombine(err, l.release(ctx, ours)) }()
		err = work(held, token)
	}
	return onconsulCombine(err, onconsulLoss(held))
}

// loss returns ErrLost if that is why held has ended, and otherwise nil.
func onconsulLoss(held context.Context) error {
	if context.Cause(held) == ErrOnconsulLost {
		return ErrOnconsulLost
	}
	return nil
}

// open creates a session that depends on its TTL, not on health checks.
func (l OnconsulLock) open(ctx context.Context) (onconsulSession, error) {
	ctx, cancel := twin.WithTimeout(ctx, l.TTL/3)
	defer cancel()
	entry := &api.SessionEntry{
		TTL: l.TTL.String(),
		// An operator can end our session. If we are cut off, we work on
		// for up to a TTL, so the key must stay closed for that long.
		LockDelay: l.TTL,
	}
	sent := twin.Now(ctx)
	sessions := l.Consul.Session()
	id, _, err := sessions.CreateNoChecks(entry, onconsulWriteOptions(ctx))
	return onconsulSession{id, sent}, err
}

// acquire tries again and again, until Wait is over. It returns the token:
// Consul numbers all its writes, and ModifyIndex is the key's latest one.
func (l OnconsulLock) acquire(ctx context.Context, ours onconsulSession) (int64, error) {
	waiting, cancel := twin.WithTimeout(ctx, l.Wait)
	defer cancel()
	for {
		key, err := l.try(ctx, ours) // Wait never cuts a try short
		switch {
		case err != nil:
			return 0, err
		case key.Session == ours.id: // we have the lock
			return int64(key.ModifyIndex), nil
		case waiting.Err() != nil: // Wait is over
			return 0, ErrOnconsulHeld
		case key.Session == "":
			// We were refused, yet nobody holds the key, as happens during
			// a lock-delay. Consul does not announce its end, so we poll.
			onconsulSleepUntil(waiting, twin.Now(ctx).Add(time.Second))
		default: // somebody else has the lock
			l.awaitChange(waiting, key)
		}
	}
}

// try asks for the key once, and then reads it to see who holds it. We
// ignore Acquire's own yes or no, because it comes without a token.
func (l OnconsulLock) try(ctx context.Context, ours onconsulSession) (api.KVPair, error) {
	_, _, err := l.Consul.KV().Acquire(l.claim(ours), onconsulWriteOptions(ctx))
	if err != nil {
		return api.KVPair{}, err
	}
	key, _, err := l.Consul.KV().Get(l.Key, onconsulQueryOptions(ctx))
	if err != nil || key == nil { // a missing key has no holder
		return api.KVPair{}, err
	}
	return *key, nil
}

// claim names the key and our session, for Acquire and Release.
func (l OnconsulLock) claim(ours onconsulSession) *api.KVPair {
	const flags = api.LockFlagValue // how Consul's tools recognise a lock
	return &api.KVPair{Key: l.Key, Session: ours.id, Flags: flags}
}

// awaitChange sends a "blocking query": a Get that Consul answers only
// once the key has changed. If that fails, it pauses for a second instead.
func (l OnconsulLock) awaitChange(ctx context.Context, key api.KVPair) {
	blocking := onconsulQueryOptions(ctx)
	blocking.WaitIndex = key.ModifyIndex // the state that we have seen
	if _, _, err := l.Consul.KV().Get(l.Key, blocking); err != nil {
		onconsulSleepUntil(ctx, twin.Now(ctx).Add(time.Second))
	}
}

// watchdog renews the session every third of its TTL, until ctx ends. It
// calls lost if the session is gone, or if a TTL passes without renewal.
// It never looks at the key. After any other error, it just tries again.
func (l OnconsulLock) watchdog(ctx context.Context, ours onconsulSession, lost func()) {
	// This timer fires on time even while Consul does not answer.
	expiry := twin.AfterFunc(ctx, twin.Until(ctx, ours.sent.Add(l.TTL)), lost)
	defer expiry.Stop()
	for onconsulSleepUntil(ctx, ours.sent.Add(l.TTL/3)) {
		ours.sent = twin.Now(ctx)
		err := l.renew(ctx, ours)
		if err == nil {
			expiry.Reset(twin.Until(ctx, ours.sent.Add(l.TTL)))
		} else if err == ErrOnconsulLost {
			lost()
			return
		}
	}
}

func (l OnconsulLock) renew(ctx context.Context, ours onconsulSession) error {
	ctx, cancel := twin.WithTimeout(ctx, l.TTL/3)
	defer cancel()
	found, _, err := l.Consul.Session().Renew(ours.id, onconsulWriteOptions(ctx))
	if err == nil && found == nil {
		return ErrOnconsulLost
	}
	return err
}

// release frees the key at once, even if the caller has cancelled ctx.
// Ending the session would free it too, but only after the lock-delay.
func (l OnconsulLock) release(ctx context.Context, ours onconsulSession) error {
	ctx, cancel := twin.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	freed, _, err := l.Consul.KV().Release(l.claim(ours), onconsulWriteOptions(ctx))
	if err == nil && !freed {
		return ErrOnconsulLost
	}
	return err
}

// destroy ends the session. If that fails, the session expires by itself.
func (l OnconsulLock) destroy(ctx context.Context, ours onconsulSession) {
	ctx, cancel := twin.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	_, _ = l.Consul.Session().Destroy(ours.id, onconsulWriteOptions(ctx))
}

// The Consul client takes a context in the options of each request. Its
// methods also return statistics, which this file does not need.

func onconsulWriteOptions(ctx context.Context) *api.WriteOptions {
	return new(api.WriteOptions).WithContext(ctx)
}

func onconsulQueryOptions(ctx context.Context) *api.QueryOptions {
	return new(api.QueryOptions).WithContext(ctx)
}

// sleepUntil waits until t. It returns false if ctx ends first.
func onconsulSleepUntil(ctx context.Context, t time.Time) bool {
	switch twin.Select(ctx, twin.After(ctx, twin.Until(ctx, t)), ctx.Done()) {
	case 0:
	case 1:
	}
	return ctx.Err() == nil
}

// combine joins two errors. If both report the loss, it keeps the first.
func onconsulCombine(err, next error) error {
	if errors.Is(err, ErrOnconsulLost) && errors.Is(next, ErrOnconsulLost) {
		return err
	}
	return errors.Join(err, next)
}

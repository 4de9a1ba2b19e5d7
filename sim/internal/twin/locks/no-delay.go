// Code generated from impl/plain/internal/no-delay/lock.go. DO NOT EDIT.

package locks

import "github.com/lockstep-sim/lockstep/sim/internal/twin"

//line ../../../../impl/plain/internal/no-delay/lock.go:6

import (
	"context"
	"errors"
	"time"

	"github.com/hashicorp/consul/api"
)

var (
	// ErrHeld means that no try within Wait found the lock free. If ctx
	// ends first, even on a busy lock, you get the error of ctx instead.
	ErrNoDelayHeld = twin.ErrHeld
	// ErrLost means that the lock, or our wait for it, ended early.
	ErrNoDelayLost = twin.ErrLost
)

// Lock describes a lock. Set every field; only Wait may be zero.
type NoDelayLock struct {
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
type NoDelayWork func(ctx context.Context, token int64) error

// session is a countdown in Consul. When it ends, it loses its keys.
type noDelaySession struct {
	id   string
	sent time.Time // when we sent the request that began the TTL
}

// Do takes the lock, calls work, and releases the lock. Its error joins
// those of work and of the release. If the lock was lost, the error matches
// ErrLost, even if work succeeded: another holder may have worked too.
func (l NoDelayLock) Do(ctx context.Context, work NoDelayWork) (err error) {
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
	twin.Go(ctx, l.watchdog, held, ours, func() { stop(ErrNoDelayLost) })

	token, err := l.acquire(held, ours)
	if err == nil {
		defer func() { err = noDelayCombine(err, l.release(ctx, ours)) }()
		err = work(held, token)
	}
	return noDelayCombine(err, noDelayLoss(held))
}

// loss returns ErrLost if that is why held has ended, and otherwise nil.
func noDelayLoss(held context.Context) error {
	if context.Cause(held) == ErrNoDelayLost {
		return ErrNoDelayLost
	}
	return nil
}

// open creates a session that depends on its TTL, not on health checks.
func (l NoDelayLock) open(ctx context.Context) (noDelaySession, error) {
	ctx, cancel := twin.WithTimeout(ctx, l.TTL/3)
	defer cancel()
	entry := &api.SessionEntry{
		TTL: l.TTL.String(),
		// The client omits a zero, and Consul then takes 15 s.
		LockDelay: time.Millisecond,
	}
	sent := twin.Now(ctx)
	sessions := l.Consul.Session()
	id, _, err := sessions.CreateNoChecks(entry, noDelayWriteOptions(ctx))
	return noDelaySession{id, sent}, err
}

// acquire tries again and again, until Wait is over. It returns the token:
// Consul numbers all its writes, and ModifyIndex is the key's latest one.
func (l NoDelayLock) acquire(ctx context.Context, ours noDelaySession) (int64, error) {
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
			return 0, ErrNoDelayHeld
		case key.Session == "":
			// We were refused, yet nobody holds the key, as happens during
			// a lock-delay. Consul does not announce its end, so we poll.
			noDelaySleepUntil(waiting, twin.Now(ctx).Add(time.Second))
		default: // somebody else has the lock
			l.awaitChange(waiting, key)
		}
	}
}

// try asks for the key once, and then reads it to see who holds it. We
// ignore Acquire's own yes or no, because it comes without a token.
func (l NoDelayLock) try(ctx context.Context, ours noDelaySession) (api.KVPair, error) {
	_, _, err := l.Consul.KV().Acquire(l.claim(ours), noDelayWriteOptions(ctx))
	if err != nil {
		return api.KVPair{}, err
	}
	key, _, err := l.Consul.KV().Get(l.Key, noDelayQueryOptions(ctx))
	if err != nil || key == nil { // a missing key has no holder
		return api.KVPair{}, err
	}
	return *key, nil
}

// claim names the key and our session, for Acquire and Release.
func (l NoDelayLock) claim(ours noDelaySession) *api.KVPair {
	const flags = api.LockFlagValue // how Consul's tools recognise a lock
	return &api.KVPair{Key: l.Key, Session: ours.id, Flags: flags}
}

// awaitChange sends a "blocking query": a Get that Consul answers only
// once the key has changed. If that fails, it pauses for a second instead.
func (l NoDelayLock) awaitChange(ctx context.Context, key api.KVPair) {
	blocking := noDelayQueryOptions(ctx)
	blocking.WaitIndex = key.ModifyIndex // the state that we have seen
	if _, _, err := l.Consul.KV().Get(l.Key, blocking); err != nil {
		noDelaySleepUntil(ctx, twin.Now(ctx).Add(time.Second))
	}
}

// watchdog renews the session every third of its TTL, until ctx ends. It
// calls lost if the session is gone, or if a TTL passes without renewal.
// It never looks at the key. After any other error, it just tries again.
func (l NoDelayLock) watchdog(ctx context.Context, ours noDelaySession, lost func()) {
	// This timer fires on time even while Consul does not answer.
	expiry := twin.AfterFunc(ctx, twin.Until(ctx, ours.sent.Add(l.TTL)), lost)
	defer expiry.Stop()
	for noDelaySleepUntil(ctx, ours.sent.Add(l.TTL/3)) {
		ours.sent = twin.Now(ctx)
		err := l.renew(ctx, ours)
		if err == nil {
			expiry.Reset(twin.Until(ctx, ours.sent.Add(l.TTL)))
		} else if err == ErrNoDelayLost {
			lost()
			return
		}
	}
}

func (l NoDelayLock) renew(ctx context.Context, ours noDelaySession) error {
	ctx, cancel := twin.WithTimeout(ctx, l.TTL/3)
	defer cancel()
	found, _, err := l.Consul.Session().Renew(ours.id, noDelayWriteOptions(ctx))
	if err == nil && found == nil {
		return ErrNoDelayLost
	}
	return err
}

// release frees the key at once, even if the caller has cancelled ctx.
// Ending the session would free it too, but only after the lock-delay.
func (l NoDelayLock) release(ctx context.Context, ours noDelaySession) error {
	ctx, cancel := twin.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	freed, _, err := l.Consul.KV().Release(l.claim(ours), noDelayWriteOptions(ctx))
	if err == nil && !freed {
		return ErrNoDelayLost
	}
	return err
}

// destroy ends the session. If that fails, the session expires by itself.
func (l NoDelayLock) destroy(ctx context.Context, ours noDelaySession) {
	ctx, cancel := twin.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	_, _ = l.Consul.Session().Destroy(ours.id, noDelayWriteOptions(ctx))
}

// The Consul client takes a context in the options of each request. Its
// methods also return statistics, which this file does not need.

func noDelayWriteOptions(ctx context.Context) *api.WriteOptions {
	return new(api.WriteOptions).WithContext(ctx)
}

func noDelayQueryOptions(ctx context.Context) *api.QueryOptions {
	return new(api.QueryOptions).WithContext(ctx)
}

// sleepUntil waits until t. It returns false if ctx ends first.
func noDelaySleepUntil(ctx context.Context, t time.Time) bool {
	switch twin.Select(ctx, twin.After(ctx, twin.Until(ctx, t)), ctx.Done()) {
	case 0:
	case 1:
	}
	return ctx.Err() == nil
}

// combine joins two errors. If both report the loss, it keeps the first.
func noDelayCombine(err, next error) error {
	if errors.Is(err, ErrNoDelayLost) && errors.Is(next, ErrNoDelayLost) {
		return err
	}
	return errors.Join(err, next)
}

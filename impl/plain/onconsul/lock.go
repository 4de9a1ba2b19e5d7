// Package onconsul is a lock on Consul: a key that one session at a time
// can acquire. If that session ends without a release, the key stays
// closed for a further "lock-delay", which gives its holder time to stop.
package onconsul

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/hashicorp/consul/api"
)

var (
	// ErrHeld means that no try within Wait found the lock free.
	ErrHeld = errors.New("the lock is held")
	// ErrLost means that the lock, or our wait for it, ended early.
	ErrLost = errors.New("the lock was lost")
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
	sent time.Time // when we sent the request that began the TTL
}

// Do takes the lock, calls work, and releases the lock. If the lock is
// lost or ctx ends meanwhile, it returns that cause, and not work's error.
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
	go l.watchdog(held, ours, func() { stop(ErrLost) })

	// The flags mark the key as a lock, as Consul's own tools expect.
	key := &api.KVPair{Key: l.Key, Flags: api.LockFlagValue}
	key.Session = ours.id
	token, err := l.acquire(held, key)
	if err != nil {
		return cmp.Or(context.Cause(held), err)
	}
	defer func() { err = cmp.Or(err, l.release(ctx, key)) }()
	err = work(held, token)
	return cmp.Or(context.Cause(held), err) // the first that is not nil
}

// open creates a session that depends on its TTL, not on health checks.
func (l Lock) open(ctx context.Context) (session, error) {
	ctx, cancel := context.WithTimeout(ctx, l.TTL/3)
	defer cancel()
	sent := time.Now()
	entry := &api.SessionEntry{TTL: l.TTL.String(), LockDelay: l.TTL}
	sessions := l.Consul.Session()
	id, _, err := sessions.CreateNoChecks(entry, writeOptions(ctx))
	return session{id, sent}, err
}

// acquire tries again and again, until Wait is over. It returns the token.
func (l Lock) acquire(ctx context.Context, key *api.KVPair) (int64, error) {
	giveUp := time.Now().Add(l.Wait)
	for {
		current, err := l.try(ctx, key)
		switch {
		case err != nil:
			return 0, err
		case current != nil && current.Session == key.Session:
			return int64(current.ModifyIndex), nil // grows with every write
		case time.Until(giveUp) <= 0:
			return 0, ErrHeld
		}
		l.await(ctx, current, giveUp)
	}
}

// try asks for the key once, and returns it as it then is.
func (l Lock) try(ctx context.Context, k *api.KVPair) (*api.KVPair, error) {
	// Acquire answers only yes or no. Reading the key tells us that too,
	// and gives us its ModifyIndex, which is the token.
	_, _, err := l.Consul.KV().Acquire(k, writeOptions(ctx))
	if err != nil {
		return nil, err
	}
	current, _, err := l.Consul.KV().Get(l.Key, queryOptions(ctx))
	return current, err
}

// await returns when another attempt may succeed, or else at giveUp.
func (l Lock) await(ctx context.Context, k *api.KVPair, giveUp time.Time) {
	ctx, cancel := context.WithTimeout(ctx, time.Until(giveUp))
	defer cancel()
	if k == nil || k.Session == "" {
		// Consul does not tell us when a lock-delay ends, so we poll.
		sleepUntil(ctx, time.Now().Add(time.Second))
		return
	}
	blocking := queryOptions(ctx)
	blocking.WaitIndex = k.ModifyIndex // answer only once the key changes

	// Whatever the answer is, the next attempt will find out more.
	_, _, _ = l.Consul.KV().Get(l.Key, blocking)
}

// watchdog renews the session every third of its TTL, until ctx ends. It
// calls lost if the session is gone, or if a TTL passes without renewal.
// After any other error, the next try may still be in time.
func (l Lock) watchdog(ctx context.Context, ours session, lost func()) {
	// This timer fires on time even while Consul does not answer.
	expiry := time.AfterFunc(time.Until(ours.sent.Add(l.TTL)), lost)
	defer expiry.Stop()
	for sleepUntil(ctx, ours.sent.Add(l.TTL/3)) {
		ours.sent = time.Now()
		err := l.renew(ctx, ours)
		if err == nil {
			expiry.Reset(time.Until(ours.sent.Add(l.TTL)))
		} else if err == ErrLost {
			lost()
			return
		}
	}
}

func (l Lock) renew(ctx context.Context, ours session) error {
	ctx, cancel := context.WithTimeout(ctx, l.TTL/3)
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
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	released, _, err := l.Consul.KV().Release(key, writeOptions(ctx))
	if err == nil && !released {
		return ErrLost
	}
	return err
}

// destroy ends the session. If that fails, the session expires by itself.
func (l Lock) destroy(ctx context.Context, ours session) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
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
	select {
	case <-time.After(time.Until(t)):
	case <-ctx.Done():
	}
	return ctx.Err() == nil
}

// Limits, each with the lesson that shows it. To watch one, get
// github.com/lockstep-sim/lockstep and run "lockstep consul/04".
//
//   - A paused holder can outlive its session and the lock-delay. Only a
//     storage that checks the token stops its late write (consul/04).
//   - A dead holder can block for three TTLs: Consul lets a session live
//     twice its TTL, and then comes the lock-delay (consul/02). It refuses
//     a TTL below 10 s, and cuts a lock-delay to 60 s.
//   - Key must be this lock's alone: Acquire erases its value. If somebody
//     deletes it, the holder finds out only at its release (consul/05).
//   - An error ends the call, and can block others for the lock-delay
//     (consul/03). A release wakes all waiters, in no order (choose/03).
//   - A holder that asks again waits for itself (redis/08).

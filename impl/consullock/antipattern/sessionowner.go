package antipattern

import (
	"context"
	"strings"

	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/impl/consullock"
	"github.com/lockstep-sim/lockstep/impl/consullock/internal/engine"
)

// SessionOwner is WRONG: it treats the session as the owner of the lock, with
// PUT ?acquire=session and PUT ?release=session, though all grants of the
// process share the session. Consul grants a key again to the session that holds
// it, so two goroutines get the lock at once; and whichever of them releases
// first, or a release that arrives late, frees the lock of the other. Instead:
// make the requests conditional on the state of the key, as consullock does, or
// create a session for every grant.
//
// Between processes, which have a session each, it looks perfectly right.
//
// It implements lock.Locker.
type SessionOwner struct{ locker }

// NewSessionOwner takes the arguments of consullock.New.
func NewSessionOwner(client *api.Client, cfg consullock.Config) (*SessionOwner, error) {
	l, err := newLocker(sessionOwner{engine.API{Client: client}}, cfg, oneKey)
	if err != nil {
		return nil, err
	}
	return &SessionOwner{l}, nil
}

type sessionOwner struct{ engine.API }

func (b sessionOwner) Lock(ctx context.Context, v engine.KeyVersion, c engine.Contender) (uint64, engine.Outcome, error) {
	ok, _, err := b.Client.KV().Acquire(pairOf(v, c), new(api.WriteOptions).WithContext(ctx))
	if err != nil && strings.Contains(err.Error(), "invalid session") {
		return 0, engine.SessionGone, nil
	}
	if err != nil {
		return 0, engine.Refused, engine.Classify(err)
	}
	e, err := b.Get(ctx, v.Key)
	switch {
	case err != nil:
		return 0, engine.Refused, err
	case ok:
		return e.Index, engine.Granted, nil
	case e.Session == "":
		return 0, engine.Delayed, nil
	}
	return 0, engine.Refused, nil
}

func (b sessionOwner) Unlock(ctx context.Context, v engine.KeyVersion, c engine.Contender) (bool, error) {
	ok, _, err := b.Client.KV().Release(pairOf(v, c), new(api.WriteOptions).WithContext(ctx))
	return ok, engine.Classify(err)
}

// Read checks no key: a live session is all that this lock asks for.
func (sessionOwner) Read(context.Context, []string) ([]engine.Entry, error) { return nil, nil }

func pairOf(v engine.KeyVersion, c engine.Contender) *api.KVPair {
	return &api.KVPair{Key: v.Key, Session: c.Session, Value: []byte(c.Owner), Flags: c.Flags}
}

package engine

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/base/slicex"
)

// API is the backend on the official client.
type API struct{ Client *api.Client }

// sessionBody is the request for a session. The client's own Create leaves out a
// lock-delay of zero, for which the server then takes 15 s.
type sessionBody struct {
	Name       string
	TTL        string
	LockDelay  string
	Behavior   string
	NodeChecks []string // empty, not absent: without any the server adds its own
}

// CreateSession implements [Backend].
func (a API) CreateSession(ctx context.Context, spec SessionSpec) (string, error) {
	body := sessionBody{
		Name: spec.Name, TTL: spec.TTL.String(), LockDelay: spec.LockDelay.String(),
		Behavior: spec.Behavior, NodeChecks: []string{},
	}
	var answer struct{ ID string }
	_, err := a.Client.Raw().Write("/v1/session/create", body, &answer, writeOptions(ctx))
	return answer.ID, Classify(err)
}

// RenewSession implements [Backend].
func (a API) RenewSession(ctx context.Context, id string) (bool, error) {
	found, _, err := a.Client.Session().Renew(id, writeOptions(ctx))
	return found != nil, Classify(err)
}

// DestroySession implements [Backend].
func (a API) DestroySession(ctx context.Context, id string) error {
	_, err := a.Client.Session().Destroy(id, writeOptions(ctx))
	return Classify(err)
}

// Lock implements [Backend].
func (a API) Lock(ctx context.Context, v KeyVersion, c Contender) (uint64, Outcome, error) {
	results, failed, err := a.txn(ctx, unchanged(v), &api.KVTxnOp{
		Verb: api.KVLock, Key: v.Key, Session: c.Session, Value: []byte(c.Owner), Flags: c.Flags,
	})
	switch {
	case err != nil:
		return 0, Refused, err
	case len(failed) > 0:
		outcome, err := rollbackReason(failed)
		return 0, outcome, err
	case len(results) == 0 || results[len(results)-1].KV == nil:
		return 0, Refused, errors.New("the answer to the transaction lacks the key")
	}
	return results[len(results)-1].KV.ModifyIndex, Granted, nil
}

// Unlock implements [Backend].
func (a API) Unlock(ctx context.Context, v KeyVersion, c Contender) (bool, error) {
	ops := []*api.KVTxnOp{unchanged(v)}
	if c.Session != "" { // a cluster that has lost its data hands out the same indexes again
		ops = append(ops, &api.KVTxnOp{Verb: api.KVCheckSession, Key: v.Key, Session: c.Session})
	}
	_, failed, err := a.txn(ctx, append(ops, &api.KVTxnOp{Verb: api.KVDelete, Key: v.Key})...)
	if i := slices.IndexFunc(failed, denied); i >= 0 {
		return false, fmt.Errorf("%w: %s", ErrRejected, failed[i].What)
	}
	return err == nil && len(failed) == 0, err
}

// denied reports whether an ACL has refused an operation.
func denied(f *api.TxnError) bool { return strings.Contains(f.What, "ermission denied") }

// unchanged returns the condition that the key still has version v.
func unchanged(v KeyVersion) *api.KVTxnOp {
	if v.Index == 0 {
		return &api.KVTxnOp{Verb: api.KVCheckNotExists, Key: v.Key}
	}
	return &api.KVTxnOp{Verb: api.KVCheckIndex, Key: v.Key, Index: v.Index}
}

// rollbackReason returns why a lock transaction was rolled back, which Consul reports only as text.
func rollbackReason(failed api.TxnErrors) (Outcome, error) {
	condition := false
	for _, f := range failed {
		switch {
		case strings.Contains(f.What, "lock delay"):
			return Delayed, nil
		case strings.Contains(f.What, "invalid session"):
			return SessionGone, nil
		case denied(f):
			return Refused, fmt.Errorf("%w: %s", ErrRejected, f.What)
		}
		condition = condition || f.OpIndex == 0
	}
	if !condition {
		return Refused, fmt.Errorf("%w: %s", ErrRejected, failed[0].What)
	}
	return Refused, nil
}

// txn runs a transaction. It does not use the client's own, which hides the
// status of a failure: whether the server refused it or failed.
func (a API) txn(ctx context.Context, ops ...*api.KVTxnOp) (api.TxnResults, api.TxnErrors, error) {
	body := slicex.Map(ops, func(op *api.KVTxnOp) *api.TxnOp { return &api.TxnOp{KV: op} })
	var answer api.TxnResponse
	_, err := a.Client.Raw().Write("/v1/txn", body, &answer, writeOptions(ctx))
	if status, ok := errors.AsType[api.StatusError](err); ok && status.Code == http.StatusConflict {
		if err := json.Unmarshal([]byte(status.Body), &answer); err != nil {
			return nil, nil, fmt.Errorf("%w: unreadable reason: %w", ErrRejected, err)
		}
		return nil, answer.Errors, nil
	}
	return answer.Results, nil, Classify(err)
}

// Get implements [Backend].
func (a API) Get(ctx context.Context, key string) (Entry, error) {
	pair, _, err := a.Client.KV().Get(key, (&api.QueryOptions{RequireConsistent: true}).WithContext(ctx))
	return entryOf(key, pair), Classify(err)
}

// Read implements [Backend].
func (a API) Read(ctx context.Context, keys []string) ([]Entry, error) {
	ops := make(api.TxnOps, len(keys))
	for i, key := range keys {
		ops[i] = &api.TxnOp{KV: &api.KVTxnOp{Verb: api.KVGetOrEmpty, Key: key}}
	}
	ok, answer, _, err := a.Client.Txn().Txn(ops, (&api.QueryOptions{RequireConsistent: true}).WithContext(ctx))
	if err != nil {
		return nil, Classify(err)
	}
	entries := make([]Entry, len(keys))
	for i, key := range keys {
		// Old servers refuse the verb, and ACLs drop results silently. A plain
		// read works on the former and reports the latter.
		if ok && len(answer.Results) == len(keys) {
			entries[i] = entryOf(key, answer.Results[i].KV)
		} else if entries[i], err = a.Get(ctx, key); err != nil {
			return nil, err
		}
	}
	return entries, nil
}

// Ping implements [Backend]. Reading a session that does not exist needs no rights,
// but fails for an unknown token.
func (a API) Ping(ctx context.Context) error {
	q := new(api.QueryOptions).WithContext(ctx)
	leader, err := a.Client.Status().LeaderWithQueryOptions(q)
	if err != nil {
		return err
	}
	if leader == "" {
		return errors.New("the Consul server has no leader at the moment")
	}
	_, _, err = a.Client.Session().Info("00000000-0000-0000-0000-000000000000", q)
	return err
}

// Agent implements [Backend].
func (a API) Agent(ctx context.Context) (agent Agent, err error) {
	_, err = a.Client.Raw().Query("/v1/agent/self", &agent, new(api.QueryOptions).WithContext(ctx))
	return agent, Classify(err)
}

// WatchKey implements [Backend].
func (a API) WatchKey(ctx context.Context, key string, since uint64, wait time.Duration) (Entry, uint64, error) {
	pair, meta, err := a.Client.KV().Get(key, waitOptions(ctx, since, wait))
	if err != nil {
		return Entry{}, 0, Classify(err)
	}
	return entryOf(key, pair), meta.LastIndex, nil
}

// WatchTree implements [Backend].
func (a API) WatchTree(ctx context.Context, prefix string, since uint64, wait time.Duration) ([]Entry, uint64, error) {
	pairs, meta, err := a.Client.KV().List(prefix, waitOptions(ctx, since, wait))
	if err != nil {
		return nil, 0, Classify(err)
	}
	return slicex.Map(pairs, func(pair *api.KVPair) Entry { return entryOf(pair.Key, pair) }), meta.LastIndex, nil
}

func entryOf(key string, pair *api.KVPair) Entry {
	if pair == nil {
		return Entry{Key: key}
	}
	return Entry{
		Key: key, Index: pair.ModifyIndex, Session: pair.Session, Owner: string(pair.Value),
		Flags: pair.Flags, Plain: pair.LockIndex == 0,
	}
}

func writeOptions(ctx context.Context) *api.WriteOptions {
	return new(api.WriteOptions).WithContext(ctx)
}

func waitOptions(ctx context.Context, since uint64, wait time.Duration) *api.QueryOptions {
	return (&api.QueryOptions{WaitIndex: since, WaitTime: wait}).WithContext(ctx)
}

// Code generated from impl/plain/internal/key-guarded/key.go. DO NOT EDIT.

package locks

import "github.com/lockstep-sim/lockstep/sim/internal/twin"

//line ../../../../impl/plain/internal/key-guarded/key.go:4

import (
	"context"
	"errors"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// ErrRefused means that a write has changed nothing.
var ErrKeyGuardedRefused = errors.New("the write was refused")

// Key names the data.
type KeyGuardedKey struct {
	Etcd *clientv3.Client
	Name string
}

// Holder is the writer's key in the lock's queue, and the revision that
// created it. The lock in ../etcd-holder passes both to its work.
type KeyGuardedHolder struct {
	Key   string
	Token int64
}

// Write stores a value.
func (k KeyGuardedKey) Write(ctx context.Context, value string, h KeyGuardedHolder) error {
	ours := clientv3.Compare(clientv3.CreateRevision(h.Key), "=", h.Token)
	put := clientv3.OpPut(k.Name, value)
	txn, err := k.Etcd.Txn(ctx).If(ours).Then(put).Commit()
	if err == nil && !txn.Succeeded {
		return ErrKeyGuardedRefused // our lock key is gone
	}
	return err
}

var _ twin.Do // keeps the import in use

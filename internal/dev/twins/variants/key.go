// Code generated from key.diff. DO NOT EDIT.

// WRONG ON PURPOSE. The write does not check that its sender still has
// the lock (lesson etcd/05).

package variants

import (
	"context"
	"errors"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// ErrRefused means that a write has changed nothing.
var ErrKeyRefused = errors.New("the write was refused")

// Key names the data.
type KeyKey struct {
	Etcd *clientv3.Client
	Name string
}

// Holder is the writer's key in the lock's queue, and the revision that
// created it. The lock in ../etcd-holder passes both to its work.
type KeyHolder struct {
	Key   string
	Token int64
}

// Write stores a value.
func (k KeyKey) Write(ctx context.Context, value string, h KeyHolder) error {
	_, err := k.Etcd.Put(ctx, k.Name, value)
	return err
}

// Code generated from impl/plain/internal/key/key.go. DO NOT EDIT.

package locks

import "github.com/lockstep-sim/lockstep/sim/internal/twin"

//line ../../../../impl/plain/internal/key/key.go:6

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

var _ twin.Do // keeps the import in use

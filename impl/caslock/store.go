package caslock

import (
	"context"
	"errors"

	"github.com/lockstep-sim/lockstep/impl/etcdlock"
)

// ErrChanged means that a swap found another version, and wrote nothing.
var ErrChanged = errors.New("the record has changed")

// Store keeps a record for each key: a holder, and a version that grows with every write. The
// holder is opaque text: an owner id and up to 30 bytes for its TTL. A Store must not lose a write
// that it has confirmed.
type Store interface {
	// Get returns the latest record. A missing one has no holder, and version 0.
	Get(ctx context.Context, key string) (holder string, version int64, err error)
	// Swap writes the holder if the record has the given version, and returns the new
	// version. Otherwise it returns [ErrChanged]. An empty holder frees the record.
	Swap(ctx context.Context, key string, version int64, holder string) (int64, error)
}

// Etcd is a [Store] on plain keys of etcd, without its leases and watches. The version is the
// revision of the key's last write.
type Etcd struct {
	KV etcdlock.Store // from etcdlock.NewStore
}

// Get implements [Store].
func (e Etcd) Get(ctx context.Context, key string) (holder string, version int64, err error) {
	res, err := e.KV.Txn(ctx, etcdlock.Txn{Then: []etcdlock.Op{etcdlock.Get(key)}})
	if err != nil || len(res.Read[0]) == 0 {
		return "", 0, err
	}
	return res.Read[0][0].Value, res.Read[0][0].ModRevision, nil
}

// Swap implements [Store].
func (e Etcd) Swap(ctx context.Context, key string, version int64, holder string) (int64, error) {
	res, err := e.KV.Txn(ctx, etcdlock.Txn{
		If:   []etcdlock.Compare{{Key: key, ModRevision: version}},
		Then: []etcdlock.Op{etcdlock.Put(key, holder, 0)},
	})
	if err == nil && !res.Succeeded {
		return 0, ErrChanged
	}
	return res.Revision, err
}

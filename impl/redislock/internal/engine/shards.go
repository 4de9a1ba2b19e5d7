package engine

import (
	"context"
	"sync"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
)

// cluster is a *redis.ClusterClient, or a type that embeds one.
type cluster interface {
	MasterForKey(ctx context.Context, key string) (*redis.Client, error)
	ForEachMaster(ctx context.Context, f func(context.Context, *redis.Client) error) error
	ReloadState(ctx context.Context)
}

// ring is a *redis.Ring, or a type that embeds one.
type ring interface {
	GetShardClientForKey(key string) (*redis.Client, error)
	GetShardClients() []*redis.Client
}

// single is a *redis.Client, or a type that embeds one.
type single interface{ Options() *redis.Options }

// multiDB is a *redis.MultiDBClient, or a type that embeds one. go-redis calls that API experimental,
// so naming its types could break the build of a program that has a later version.
type multiDB interface{ ActiveDatabaseID() int }

// autoPipeliner is a *redis.AutoPipeliner, or a type that embeds one. That API is experimental too.
type autoPipeliner interface {
	IsBlocking() bool
	WaitClosed() error
}

// Shard returns the client of the server that stores key, or nil if rdb is neither a
// cluster client nor a Ring.
func Shard(ctx context.Context, rdb Client, key string) (*redis.Client, error) {
	switch r := rdb.(type) {
	case cluster:
		return r.MasterForKey(ctx, key)
	case ring:
		return r.GetShardClientForKey(key)
	}
	return nil, nil
}

// movesKeys returns an error if c's client may by itself send a key to a server that lacks its lock.
func (c Conn) movesKeys() error {
	switch c.rdb.(type) {
	case multiDB: // even with one database, because AddDatabase can add another
		return errMultiDB
	case autoPipeliner:
		return errAutoPipeliner
	}
	if c.ringSize() > 1 {
		return errRing
	}
	return nil
}

// ringSize returns the number of shards if c's client is a Ring, and otherwise 0. The options
// lack the shards of SetAddrs, and GetShardClients omits those that are down.
func (c Conn) ringSize() int {
	size := 0
	if r, ok := c.rdb.(ring); ok {
		size = len(r.GetShardClients())
	}
	if r, ok := c.rdb.(interface{ Options() *redis.RingOptions }); ok {
		size = max(size, len(r.Options().Addrs))
	}
	return size
}

// shards returns a Conn for each primary of a cluster or server of a Ring, or else c.
func (c Conn) shards(ctx context.Context) ([]Conn, error) {
	switch r := c.rdb.(type) {
	case cluster:
		return c.primaries(ctx)
	case ring:
		return slicex.Map(r.GetShardClients(), c.toShard), nil
	}
	return []Conn{c}, nil
}

// shardOf returns the one of c's shards that stores key.
func (c Conn) shardOf(ctx context.Context, key string) (Conn, error) {
	shard, err := Shard(ctx, c.rdb, key)
	if shard == nil {
		return c, err
	}
	return c.toShard(shard), err
}

func (c Conn) toShard(shard *redis.Client) Conn {
	c = NewConn(shard, c.clk)
	c.addr = shard.Options().Addr
	return c
}

// primaries asks in the background, since go-redis may ignore the end of ctx.
func (c Conn) primaries(ctx context.Context) ([]Conn, error) {
	var (
		mu  sync.Mutex
		all []Conn
		err error
	)
	done := lifecycle.Spawn(c.clk, func() {
		err = c.cluster.ForEachMaster(ctx, func(_ context.Context, node *redis.Client) error {
			mu.Lock()
			defer mu.Unlock()
			all = append(all, c.toShard(node))
			return nil
		})
	})
	if err := done.Wait(ctx, clock.NoLimit); err != nil {
		return nil, err
	}
	return all, err
}

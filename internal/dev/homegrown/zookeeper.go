package homegrown

import (
	"context"
	"errors"
	"net/url"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// ZooKeeper returns a lock whose clients queue below "/mutex-NAME". cfg.TTL must not
// exceed the session timeout.
func ZooKeeper(conn zkconn.Conn, cfg Config) lock.Locker {
	return &locker{cfg, func(key, owner string) claim {
		z := &zkClaim{conn, cfg.Mistake, "/mutex-" + url.PathEscape(key), owner + "-"}
		c := claim{take: z.take, renew: z.renew, free: z.free}
		if cfg.Mistake == QuitterStays {
			c.withdraw = func(context.Context) (bool, error) { return false, nil }
		}
		return c
	}}
}

type zkClaim struct {
	conn        zkconn.Conn
	mistake     Mistake
	dir, prefix string
}

// find returns the claim's node and its position in the queue, or -1.
func (z *zkClaim) find(ctx context.Context) (path string, position int, err error) {
	names, err := z.conn.Children(ctx, z.dir)
	if errors.Is(err, zkconn.ErrNoNode) {
		if _, err = z.conn.Create(ctx, z.dir, zkconn.Persistent); errors.Is(err, zkconn.ErrNodeExists) {
			err = nil
		}
	}
	slices.SortFunc(names, func(a, b string) int { return strings.Compare(a[len(a)-10:], b[len(b)-10:]) })
	if z.mistake == SortsWholeNames {
		slices.Sort(names)
	}
	if i := slices.IndexFunc(names, func(name string) bool { return strings.HasPrefix(name, z.prefix) }); i >= 0 {
		return z.dir + "/" + names[i], i, nil
	}
	return "", -1, err
}

func (z *zkClaim) take(ctx context.Context) (bool, error) {
	if _, i, err := z.find(ctx); err != nil || i >= 0 {
		return i == 0, err
	}
	// An abandoned create could arrive after the clean-up, so wait for its outcome.
	if _, err := z.conn.Create(context.WithoutCancel(ctx), z.dir+"/"+z.prefix, zkconn.EphemeralSequential); err != nil {
		return false, err
	}
	return z.renew(ctx)
}

func (z *zkClaim) renew(ctx context.Context) (bool, error) {
	_, i, err := z.find(ctx)
	return i == 0, err
}

func (z *zkClaim) free(ctx context.Context) (bool, error) {
	path, i, err := z.find(ctx)
	if i < 0 {
		return false, err
	}
	return i == 0, z.conn.Delete(ctx, path)
}

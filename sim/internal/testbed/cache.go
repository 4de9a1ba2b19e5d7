package testbed

import (
	"context"
	"errors"
	"time"

	"github.com/lockstep-sim/lockstep/impl/apps/cache"
	cacheanti "github.com/lockstep-sim/lockstep/impl/apps/cache/antipattern"
	"github.com/lockstep-sim/lockstep/sim/store/resource"
)

// errCached ends a fetch that needed no query.
var errCached = errors.New("found in the cache")

// fetch reads a value through a cache, and rebuilds the entry if it is missing.
func (c *Client) fetch(s *Step) (err error) {
	e := &cacheEntry{
		c: c, cache: c.resources[s.Args[0]], source: c.resources[s.Args[1]], takes: MustDuration(s.Args[2]),
	}
	c.pruneGrants()
	switch {
	case s.flag("no-lock"):
		_, err = cacheanti.FetchUnlocked(background, e)
	case s.flag("no-recheck"):
		_, err = cacheanti.FetchWithoutRecheck(background, e, recordingLocker{c}, c.key(s))
	default:
		_, err = cache.Fetch(background, e, recordingLocker{c}, c.key(s))
	}
	if err == nil && !e.queried {
		return errCached
	}
	return err
}

// cacheEntry is a resource that caches another one. The value 0 means that it is missing.
type cacheEntry struct {
	c             *Client
	cache, source register
	takes         time.Duration // one query
	queried       bool
}

func (e *cacheEntry) Get(ctx context.Context) (int64, bool, error) {
	value, err := e.cache.Read(ctx, nil)
	return value, value != 0, err
}

func (e *cacheEntry) Query(ctx context.Context) (int64, error) {
	e.queried = true
	value, err := e.source.Read(ctx, nil)
	if err != nil {
		return 0, err
	}
	return value, e.c.innerWork(e.takes, func() error { return e.c.clk.Sleep(ctx, e.takes) })
}

func (e *cacheEntry) Set(ctx context.Context, value int64) error {
	w, err := e.c.writer()
	if err != nil {
		return err
	}
	return e.cache.Write(ctx, resource.Update{Value: value}, w)
}

package testbed

import (
	"cmp"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/sim/internal/twin"
	"github.com/lockstep-sim/lockstep/sim/internal/twin/locks"
	"github.com/lockstep-sim/lockstep/sim/store/zkstore"
)

// The twins of each store, as functions that take the settings of one call. A variant has the
// fields of its plain lock, so a conversion passes them on.
type (
	redisTwin     func(locks.OnredisLock) twin.Do
	tableTwin     func(locks.IntableLock) twin.Do
	etcdTwin      func(locks.OnetcdLock) twin.Do
	consulTwin    func(locks.OnconsulLock) twin.Do
	zooKeeperTwin func(locks.OnzookeeperLock) twin.Do
)

func redisGen1(l locks.OnredisLock) twin.Do     { return twin.Unfenced(locks.Redis1Lock(l).Do) }
func redisGen2(l locks.OnredisLock) twin.Do     { return twin.Unfenced(locks.Redis2Lock(l).Do) }
func getThenDelete(l locks.OnredisLock) twin.Do { return twin.Unfenced(locks.GetThenDeleteLock(l).Do) }
func countFromReply(l locks.OnredisLock) twin.Do {
	return twin.Unfenced(locks.CountFromReplyLock(l).Do)
}
func setnxDefer(l locks.OnredisLock) twin.Do { return twin.Unfenced(locks.SetnxDeferLock(l).Do) }
func setnxRetry(l locks.OnredisLock) twin.Do { return twin.Unfenced(locks.SetnxRetryLock(l).Do) }
func delInTime(l locks.OnredisLock) twin.Do  { return twin.Unfenced(locks.DelInTimeLock(l).Do) }
func blindRenewal(l locks.OnredisLock) twin.Do {
	return twin.Unfenced(locks.RenewWithoutOwnerLock(l).Do)
}
func noTimer(l locks.OnredisLock) twin.Do       { return twin.Unfenced(locks.NoTimerLock(l).Do) }
func threeFailures(l locks.OnredisLock) twin.Do { return twin.Unfenced(locks.ThreeFailuresLock(l).Do) }
func clockOnFailure(l locks.OnredisLock) twin.Do {
	return twin.Unfenced(locks.ClockOnFailureLock(l).Do)
}

func insertOnly(l locks.IntableLock) twin.Do { return twin.Fenced(locks.InsertOnlyLock(l).Do) }
func applicationClock(l locks.IntableLock) twin.Do {
	return twin.Fenced(locks.ApplicationClockLock(l).Do)
}
func mixedClocks(l locks.IntableLock) twin.Do { return twin.Fenced(locks.MixedClocksLock(l).Do) }

func ignoreKeepAlive(l locks.OnetcdLock) twin.Do { return twin.Fenced(locks.IgnoreKeepaliveLock(l).Do) }
func noDeadline(l locks.OnetcdLock) twin.Do      { return twin.Fenced(locks.NoDeadlineLock(l).Do) }

func noDelay(l locks.OnconsulLock) twin.Do { return twin.Fenced(locks.NoDelayLock(l).Do) }

func abandonedNode(l locks.OnzookeeperLock) twin.Do {
	return twin.Fenced(locks.AbandonedNodeLock(l).Do)
}
func goneMeansTurn(l locks.OnzookeeperLock) twin.Do {
	return twin.Fenced(locks.GoneMeansTurnLock(l).Do)
}
func herdWatch(l locks.OnzookeeperLock) twin.Do { return twin.Fenced(locks.HerdLock(l).Do) }
func immortalSession(l locks.OnzookeeperLock) twin.Do {
	return twin.Fenced(locks.ImmortalSessionLock(l).Do)
}
func nothingToWatch(l locks.OnzookeeperLock) twin.Do {
	return twin.Fenced(locks.NothingToWatchLock(l).Do)
}
func predecessorGone(l locks.OnzookeeperLock) twin.Do {
	return twin.Fenced(locks.PredecessorGoneLock(l).Do)
}
func watchGap(l locks.OnzookeeperLock) twin.Do   { return twin.Fenced(locks.WatchGapLock(l).Do) }
func watchQueue(l locks.OnzookeeperLock) twin.Do { return twin.Fenced(locks.WatchQueueLock(l).Do) }

// plainKind returns the builder of a plain lock, which has no use for the given parameters.
func plainKind[B backend](where Backends, choose func(B, *Client) (chooser, error), ignores ...string) builder {
	out := on(where, func(b B, c *Client) (lock.Locker, error) {
		chosen, err := choose(b, c)
		return twin.Locker{Clock: c.clk, Owners: c.newOwner, Choose: chosen}, err
	})
	out.plain, out.ignores = true, append(ignores, "reentry")
	return out
}

// chooser returns the twin for one attempt of a client.
type chooser = func(twin.Request) (twin.Do, error)

// plainRedis runs a mistake. Without one, renew and fencing choose the generation.
func plainRedis(mistake redisTwin) builder {
	var ignores []string
	if mistake != nil {
		ignores = []string{"renew", "fencing"}
	}
	return plainKind(inRedis, func(b *redisBackend, c *Client) (chooser, error) {
		cfg, client := b.x.cfg, b.clientWithTimeout(c)
		return func(r twin.Request) (twin.Do, error) {
			l := locks.OnredisLock{Redis: client, Key: r.Key, TTL: cmp.Or(r.TTL, cfg.ttl), Wait: r.Wait, Poll: cfg.poll}
			switch fixed := r.Fixed || cfg.noRenew; {
			case mistake != nil:
				return mistake(l), nil
			case fixed && cfg.redis.Fencing:
				return twin.Fenced(locks.RedisFixedLock(l).Do), nil
			case fixed:
				return twin.Unfenced(locks.Redis3Lock(l).Do), nil
			case !cfg.redis.Fencing:
				return twin.Unfenced(locks.Redis4Lock(l).Do), nil
			}
			return twin.Fenced(l.Do), nil
		}, nil
	}, ignores...)
}

// plainTable runs a mistake. Without one, renew chooses between the lock and its fixed variant.
func plainTable(where Backends, mistake tableTwin) builder {
	var ignores []string
	if mistake != nil {
		ignores = []string{"renew"}
	}
	return plainKind(where, func(b *tableBackend, c *Client) (chooser, error) {
		cfg, db := b.x.cfg, b.db(c)
		return func(r twin.Request) (twin.Do, error) {
			l := locks.IntableLock{DB: db, Key: r.Key, TTL: cmp.Or(r.TTL, cfg.ttl), Wait: r.Wait, Poll: cfg.poll}
			switch {
			case mistake != nil && r.Fixed:
				return nil, cannot("this lock takes no lease=")
			case mistake != nil:
				return mistake(l), nil
			case r.Fixed || cfg.noRenew:
				return twin.Fenced(locks.TableFixedLock(l).Do), nil
			}
			return twin.Fenced(l.Do), nil
		}, nil
	}, ignores...)
}

// plainRow runs the version that passes on its transaction, if the writes need that.
func plainRow() builder {
	return plainKind(inPostgresRows, func(b *rowBackend, c *Client) (chooser, error) {
		db := b.db(c)
		return func(r twin.Request) (twin.Do, error) {
			if r.TTL != 0 {
				return nil, cannot("a locked row does not expire, so it takes no ttl= or lease=")
			}
			l := locks.InrowLock{DB: db, Key: r.Key, Wait: r.Wait}
			if b.x.cfg.resource == "stock-in-lock" {
				return twin.WithTx(locks.InrowTxLock(l).Do), nil
			}
			return twin.Unfenced(l.Do), nil
		}, nil
	})
}

// plainZooKeeper runs a mistake. Without one, check-release chooses the version. It is off by default,
// because released scenarios depend on a release of one round trip.
func plainZooKeeper(mistake zooKeeperTwin) builder {
	return plainKind(inZooKeeper, func(store *zkstore.Store, c *Client) (chooser, error) {
		open := store.Opener(c.Proc)
		connect := func(timeout time.Duration) (*twin.ZooKeeper, error) {
			return &twin.ZooKeeper{Client: open(timeout), Clock: c.clk}, nil
		}
		return c.renewing(func(key string, ttl, wait time.Duration) twin.Do {
			l := locks.OnzookeeperLock{Connect: connect, Key: zklock.QueuePath(zkBase, key), TTL: ttl, Wait: wait}
			switch {
			case mistake != nil:
				return mistake(l)
			case !c.x.cfg.checkRelease:
				return twin.Fenced(locks.Zookeeper1Lock(l).Do)
			}
			return twin.Fenced(l.Do)
		}), nil
	}, "skip-list")
}

// plainEtcd runs a mistake. Without one, it runs the version that passes on its key, if the writes need that.
func plainEtcd(mistake etcdTwin) builder {
	return plainKind(inEtcd, func(b *etcdBackend, c *Client) (chooser, error) {
		client := twin.Etcd(b.store.Client(c.Proc), b.nextLease)
		return c.renewing(func(key string, ttl, wait time.Duration) twin.Do {
			l := locks.OnetcdLock{Etcd: client, Key: key, TTL: ttl, Wait: wait}
			switch {
			case mistake != nil:
				return mistake(l)
			case b.x.cfg.resource == "etcd-guarded", b.x.cfg.resource == "etcd-check-lock":
				return twin.WithKey(locks.EtcdHolderLock(l).Do)
			}
			return twin.Fenced(l.Do)
		}), nil
	})
}

// plainConsul runs a mistake, or else the lock.
func plainConsul(mistake consulTwin) builder {
	return plainKind(inConsul, func(b *consulBackend, c *Client) (chooser, error) {
		client, err := b.client(c)
		return c.renewing(func(key string, ttl, wait time.Duration) twin.Do {
			l := locks.OnconsulLock{Consul: client, Key: key, TTL: ttl, Wait: wait}
			if mistake != nil {
				return mistake(l)
			}
			return twin.Fenced(l.Do)
		}), err
	}, "behavior", "delay-poll", "lock-delay")
}

// renewing returns the chooser of a lock that lives in a session.
func (c *Client) renewing(do func(key string, ttl, wait time.Duration) twin.Do) chooser {
	return func(r twin.Request) (twin.Do, error) {
		if r.Fixed {
			return nil, cannot("this lock always renews, so it takes no lease=")
		}
		return do(r.Key, cmp.Or(r.TTL, c.x.cfg.ttl), r.Wait), nil
	}
}

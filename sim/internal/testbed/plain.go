package testbed

import (
	"cmp"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/sim/internal/twin"
	abandonednode "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/abandoned-node"
	applicationclock "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/application-clock"
	clockonfailure "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/clock-on-failure"
	countfromreply "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/count-from-reply"
	delintime "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/del-in-time"
	etcdholder "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/etcd-holder"
	getthendelete "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/get-then-delete"
	gonemeansturn "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/gone-means-turn"
	herd "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/herd"
	ignorekeepalive "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/ignore-keepalive"
	immortalsession "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/immortal-session"
	"github.com/lockstep-sim/lockstep/sim/internal/twin/locks/inrow"
	inrowtx "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/inrow-tx"
	insertonly "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/insert-only"
	"github.com/lockstep-sim/lockstep/sim/internal/twin/locks/intable"
	mixedclocks "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/mixed-clocks"
	nodeadline "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/no-deadline"
	nodelay "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/no-delay"
	notimer "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/no-timer"
	nothingtowatch "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/nothing-to-watch"
	"github.com/lockstep-sim/lockstep/sim/internal/twin/locks/onconsul"
	"github.com/lockstep-sim/lockstep/sim/internal/twin/locks/onetcd"
	"github.com/lockstep-sim/lockstep/sim/internal/twin/locks/onredis"
	"github.com/lockstep-sim/lockstep/sim/internal/twin/locks/onzookeeper"
	predecessorgone "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/predecessor-gone"
	redisfixed "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/redis-fixed"
	redis1 "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/redis1"
	redis2 "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/redis2"
	redis3 "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/redis3"
	redis4 "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/redis4"
	renewwithoutowner "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/renew-without-owner"
	setnxdefer "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/setnx-defer"
	setnxretry "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/setnx-retry"
	tablefixed "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/table-fixed"
	threefailures "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/three-failures"
	watchgap "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/watch-gap"
	watchqueue "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/watch-queue"
	zookeeper1 "github.com/lockstep-sim/lockstep/sim/internal/twin/locks/zookeeper1"
	"github.com/lockstep-sim/lockstep/sim/store/zkstore"
)

// The twins of each store, as functions that take the settings of one call. A variant has the
// fields of its plain lock, so a conversion passes them on.
type (
	redisTwin     func(onredis.Lock) twin.Do
	tableTwin     func(intable.Lock) twin.Do
	etcdTwin      func(onetcd.Lock) twin.Do
	consulTwin    func(onconsul.Lock) twin.Do
	zooKeeperTwin func(onzookeeper.Lock) twin.Do
)

func redisGen1(l onredis.Lock) twin.Do      { return twin.Unfenced(redis1.Lock(l).Do) }
func redisGen2(l onredis.Lock) twin.Do      { return twin.Unfenced(redis2.Lock(l).Do) }
func getThenDelete(l onredis.Lock) twin.Do  { return twin.Unfenced(getthendelete.Lock(l).Do) }
func countFromReply(l onredis.Lock) twin.Do { return twin.Unfenced(countfromreply.Lock(l).Do) }
func setnxDefer(l onredis.Lock) twin.Do     { return twin.Unfenced(setnxdefer.Lock(l).Do) }
func setnxRetry(l onredis.Lock) twin.Do     { return twin.Unfenced(setnxretry.Lock(l).Do) }
func delInTime(l onredis.Lock) twin.Do      { return twin.Unfenced(delintime.Lock(l).Do) }
func blindRenewal(l onredis.Lock) twin.Do   { return twin.Unfenced(renewwithoutowner.Lock(l).Do) }
func noTimer(l onredis.Lock) twin.Do        { return twin.Unfenced(notimer.Lock(l).Do) }
func threeFailures(l onredis.Lock) twin.Do  { return twin.Unfenced(threefailures.Lock(l).Do) }
func clockOnFailure(l onredis.Lock) twin.Do { return twin.Unfenced(clockonfailure.Lock(l).Do) }

func insertOnly(l intable.Lock) twin.Do       { return twin.Fenced(insertonly.Lock(l).Do) }
func applicationClock(l intable.Lock) twin.Do { return twin.Fenced(applicationclock.Lock(l).Do) }
func mixedClocks(l intable.Lock) twin.Do      { return twin.Fenced(mixedclocks.Lock(l).Do) }

func ignoreKeepAlive(l onetcd.Lock) twin.Do { return twin.Fenced(ignorekeepalive.Lock(l).Do) }
func noDeadline(l onetcd.Lock) twin.Do      { return twin.Fenced(nodeadline.Lock(l).Do) }

func noDelay(l onconsul.Lock) twin.Do { return twin.Fenced(nodelay.Lock(l).Do) }

func abandonedNode(l onzookeeper.Lock) twin.Do   { return twin.Fenced(abandonednode.Lock(l).Do) }
func goneMeansTurn(l onzookeeper.Lock) twin.Do   { return twin.Fenced(gonemeansturn.Lock(l).Do) }
func herdWatch(l onzookeeper.Lock) twin.Do       { return twin.Fenced(herd.Lock(l).Do) }
func immortalSession(l onzookeeper.Lock) twin.Do { return twin.Fenced(immortalsession.Lock(l).Do) }
func nothingToWatch(l onzookeeper.Lock) twin.Do  { return twin.Fenced(nothingtowatch.Lock(l).Do) }
func predecessorGone(l onzookeeper.Lock) twin.Do { return twin.Fenced(predecessorgone.Lock(l).Do) }
func watchGap(l onzookeeper.Lock) twin.Do        { return twin.Fenced(watchgap.Lock(l).Do) }
func watchQueue(l onzookeeper.Lock) twin.Do      { return twin.Fenced(watchqueue.Lock(l).Do) }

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
			l := onredis.Lock{Redis: client, Key: r.Key, TTL: cmp.Or(r.TTL, cfg.ttl), Wait: r.Wait, Poll: cfg.poll}
			switch fixed := r.Fixed || cfg.noRenew; {
			case mistake != nil:
				return mistake(l), nil
			case fixed && cfg.redis.Fencing:
				return twin.Fenced(redisfixed.Lock(l).Do), nil
			case fixed:
				return twin.Unfenced(redis3.Lock(l).Do), nil
			case !cfg.redis.Fencing:
				return twin.Unfenced(redis4.Lock(l).Do), nil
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
			l := intable.Lock{DB: db, Key: r.Key, TTL: cmp.Or(r.TTL, cfg.ttl), Wait: r.Wait, Poll: cfg.poll}
			switch {
			case mistake != nil && r.Fixed:
				return nil, cannot("this lock takes no lease=")
			case mistake != nil:
				return mistake(l), nil
			case r.Fixed || cfg.noRenew:
				return twin.Fenced(tablefixed.Lock(l).Do), nil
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
			l := inrow.Lock{DB: db, Key: r.Key, Wait: r.Wait}
			if b.x.cfg.resource == "stock-in-lock" {
				return twin.WithTx(inrowtx.Lock(l).Do), nil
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
			l := onzookeeper.Lock{Connect: connect, Key: zklock.QueuePath(zkBase, key), TTL: ttl, Wait: wait}
			switch {
			case mistake != nil:
				return mistake(l)
			case !c.x.cfg.checkRelease:
				return twin.Fenced(zookeeper1.Lock(l).Do)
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
			l := onetcd.Lock{Etcd: client, Key: key, TTL: ttl, Wait: wait}
			switch {
			case mistake != nil:
				return mistake(l)
			case b.x.cfg.resource == "etcd-guarded", b.x.cfg.resource == "etcd-check-lock":
				return twin.WithKey(etcdholder.Lock(l).Do)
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
			l := onconsul.Lock{Consul: client, Key: key, TTL: ttl, Wait: wait}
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

package testbed

import (
	"cmp"
	"fmt"
	"math"
	"time"

	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/impl/apps/likes"
	likesanti "github.com/lockstep-sim/lockstep/impl/apps/likes/antipattern"
	"github.com/lockstep-sim/lockstep/impl/consullock"
	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
	"github.com/lockstep-sim/lockstep/sim/store/redisstore"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqlstore"
)

// Param is a parameter of the language.
type Param struct {
	Name, Default, Summary string
	// On lists the backends that use the parameter. The others never see its value.
	On Backends
	Value

	withTakeover Backends // further backends that use it if the parameter takeover is set

	scope   scope                                 // which store uses it, if the data are apart from the locks
	ignored func(*Testbed) bool                   // optional: reports that the run's kind of lock has no use for it
	refuse  func(in Backends, value string) error // optional: rejects a value that must not be ignored
	caveat  func(*Testbed) string                 // optional: explains why the value is not used as written
}

// scope says whether a parameter configures the store of the locks, that of the data, or both.
type scope int

const (
	forLocks scope = iota
	forData
	forBoth
)

// Params lists the parameters in the order of the reference. Four of them act through
// the [Setup] instead of the config: kind, store, servers and takeover.
var Params = []Param{
	{Name: "latency", Default: "1ms", On: everywhere,
		Summary: "the one-way message delay",
		Value:   duration(0, func(c *config, d time.Duration) { c.latency = d })},
	{Name: "ttl", Default: "30s", On: inRedis | inSessions | inTables, scope: forBoth,
		Summary: "the time to live of a lease or a session",
		Value:   duration(verbs.MinTTL, func(c *config, d time.Duration) { c.ttl = d }),
		ignored: ignoresTTL},
	{Name: "renew", Default: "on", On: inRedis | inTables,
		Summary: "whether a watchdog renews leases, every third of their time to live; stores with sessions always renew, so `off` is an error there",
		Value:   onOff(func(c *config, on bool) { c.noRenew = !on }),
		refuse:  alwaysRenewed},
	{Name: "fencing", Default: "off", On: inRedis,
		Summary: "whether a grant brings a fencing token",
		Value:   onOff(func(c *config, on bool) { c.redis.Fencing = on })},
	{Name: "prefer-writers", Default: "off", On: inRedis,
		Summary: "whether new readers of a read-write lock wait behind a waiting writer",
		Value:   onOff(func(c *config, on bool) { c.redis.PreferWriters = on })},
	{Name: "first-token", Default: "1", On: inRedis,
		Summary: "the fencing token of the first grant: the number of earlier grants plus one",
		Value:   integer(1, MaxInteger, func(c *config, n int64) { c.earlierGrants = n - 1 })},
	{Name: "kind", Default: "redis", On: everywhere,
		Summary: "the lock implementation that the clients use",
		Value:   Value{Type: TypeChoice}},
	{Name: "store", Default: AnyStore, On: everywhere,
		Summary: "the store to run on; `any` picks the first one on the `store` line that supports the kind of lock",
		Value:   Value{Type: TypeChoice}},
	{Name: "reentry", Default: "off", On: everywhere,
		Summary: "whether all grants of a client have one owner, so that a reentrant lock lets it in again",
		Value:   onOff(func(c *config, on bool) { c.reentry = on })},
	{Name: "permits", Default: "1", On: everywhere,
		Summary: "how many clients can hold a semaphore at a time; the invariants apply this limit to any kind of lock",
		Value:   integer(1, maxRows, func(c *config, n int64) { c.permits = int(n) })},
	{Name: "servers", Default: "1", On: inZooKeeper,
		Summary: "how many servers the ensemble has; they are named zk1, zk2, …",
		Value:   Value{Type: TypeInteger, From: 1, To: MaxNodes}},
	{Name: "takeover", Default: "0s", On: withLeader | withStandby,
		Summary: "the time from a `kill` until a new leader or the standby serves requests; see [the model](simulator.md#takeovers). `0s`: the store is one server, and nobody takes over",
		Value:   Value{Type: TypeDuration}},
	{Name: "quorum-lag", Default: "0s", On: inZooKeeper, withTakeover: withLeader,
		Summary: "the one-way delay between the servers of an ensemble. A write is answered once a majority of them has acknowledged its copy, which takes twice this time. With `0s`, all servers change at once. If `takeover` is set, this delay also applies to etcd and Consul",
		Value:   duration(0, func(c *config, d time.Duration) { c.quorumLag = d })},
	{Name: "sequence", Default: "0", On: inZooKeeper,
		Summary: "the sequence number of the next node, as if the queue had already seen that many",
		Value:   integer(math.MinInt32, math.MaxInt32, func(c *config, n int64) { c.sequence = int32(n) })},
	{Name: "skip-list", Default: "off", On: inZooKeeper,
		Summary: "whether the answer to CREATE says that the queue was empty, so that the lock need not LIST it; a real server does not say so",
		Value:   onOff(func(c *config, on bool) { c.skipList = on })},
	{Name: "check-release", Default: "off", On: inZooKeeper,
		Summary: "whether `zookeeper/plain` checks its node's owner before it deletes the node; other kinds ignore it",
		Value:   onOff(func(c *config, on bool) { c.checkRelease = on })},
	{Name: "wrap", Default: "sticks", On: inZooKeeper,
		Summary: "what sequence numbers do after 2147483647: stay there, as version 3.8 does, or go on below zero",
		Value: oneOf(func(c *config, w state.Wrap) { c.wrap = w },
			[]choice[state.Wrap]{{"sticks", state.WrapSticks}, {"signed", state.WrapSigned}})},
	{Name: "nodes", Default: "1", On: inRedis,
		Summary: "how many independent servers there are; they are named n1, n2, …",
		Value:   integer(1, MaxNodes, func(c *config, n int64) { c.independent = n > 1 })},
	{Name: "replicas", Default: "0", On: inRedis,
		Summary: "how many replicas copy the primary",
		Value:   integer(0, MaxNodes, func(c *config, n int64) { c.replicas = n > 0 })},
	{Name: "sentinels", Default: "0", On: inRedis,
		Summary: "how many sentinels watch the primary; they are named s1, s2, …",
		Value:   integer(0, MaxNodes, func(c *config, n int64) { c.sentinels = int(n) })},
	{Name: "lag", Default: "100ms", On: inRedis, withTakeover: withStandby,
		Summary: "how long a write takes to reach a replica. If `takeover` is set, it also applies to PostgreSQL's standby, where `0s` stands for a synchronous standby",
		Value:   duration(0, func(c *config, d time.Duration) { c.group.Lag = d })},
	{Name: "wait", Default: "1", On: inRedis,
		Summary: "how many replicas WAIT asks for, where the kind of lock sends it",
		Value:   integer(0, MaxNodes, func(c *config, n int64) { c.waitFor = int(n) })},
	{Name: "min-replicas", Default: "0", On: inRedis,
		Summary: "min-replicas-to-write: with fewer replicas, the primary refuses writes",
		Value:   integer(0, MaxNodes, func(c *config, n int64) { c.group.MinReplicas = int(n) })},
	{Name: "max-lag", Default: "10s", On: inRedis,
		Summary: "min-replicas-max-lag: how long a silent replica still counts",
		Value:   duration(0, func(c *config, d time.Duration) { c.group.MaxLag = d })},
	{Name: "down-after", Default: "30s", On: inRedis,
		Summary: "down-after-milliseconds: how long the primary can be silent before a sentinel considers it down",
		Value:   duration(0, func(c *config, d time.Duration) { c.group.DownAfter = d })},
	{Name: "fsync", Default: "no-log", On: inRedis,
		Summary: "appendfsync: when the append-only log reaches the disk; no-log turns the log off",
		Value:   word(func(c *config, w redisstore.Fsync) { c.fsync = w }, "no-log", "everysec", "always")},
	{Name: "request-timeout", Default: "0s", On: inRedis,
		Summary: "how long a lock waits for the reply to one request, but at most a third of the lease's time to live; `0s` keeps the lock's own default",
		Value:   duration(0, func(c *config, d time.Duration) { c.redis.RequestTimeout = d }),
		caveat:  cappedTimeout},
	{Name: "resource", Default: "plain", On: everywhere,
		Summary: "how resources treat a write; see the table of resources",
		Value: word(func(c *config, w string) { c.resource = w },
			"plain", "fenced", "fenced-by-grant", "fenced-by-mark", "check-then-write", "etcd", "etcd-guarded", "etcd-check-lock", "versioned", "unversioned", "version-elsewhere", "upsert", "stock", "stock-in-lock", "stock-check-lock", "stock-on-pool",
			"row", "row-fenced", "row-check-lock", "row-check-token", "row-versioned", "log", "log-retrying", "log-overwriting"),
		caveat: misplacedResource},
	{Name: "defence", Default: "none", On: inTables, scope: forData,
		Summary: "what protects likes besides the lock: nothing, a unique index, a conditional update or an idempotency key",
		Value:   word(func(c *config, w likes.Defence) { c.defence = w }, "none", "unique", "conditional", "idempotency")},
	{Name: "order", Default: "outside", On: inTables, scope: forData,
		Summary: "how `lock-and-like` nests lock and transaction. `outside` is correct: the lock surrounds the transaction. `inside` releases before the commit, and `declarative` does so through an annotation. `early-snapshot` takes its snapshot before the grant. The `plain-` orders use `database/sql` directly and never retry; `plain-helper` unlocks in a helper, before the commit",
		Value: oneOf(func(c *config, o likeOrder) { c.order = o }, []choice[likeOrder]{
			{"outside", lockOutside}, {"inside", serviceOrder(likesanti.ReleaseInside)},
			{"declarative", serviceOrder(likesanti.Declarative)},
			{"early-snapshot", serviceOrder(likesanti.EarlySnapshot)},
			{"plain-outside", commitFirst}, {"plain-inside", unlockFirst}, {"plain-helper", unlockInHelper}})},
	{Name: "key-per", Default: "user", On: everywhere,
		Summary: "what the step `press` locks: `post` locks the whole post, and `user` the pair of post and user; `joined` is like `user`, but does not escape the key's parts",
		Value: oneOf(func(c *config, template string) { c.keyTemplate = template },
			[]choice[string]{{"post", "post:like:{post}"}, {"user", "post:like:{post}:{user}"}, {"joined", ""}})},
	{Name: "isolation", Default: "default", On: inPostgresTables | inOwnSQL, scope: forBoth,
		Summary: "the isolation level of transactions. The default is read-committed on PostgreSQL and repeatable-read on MySQL; serializable needs your own SQL on a real database",
		Value: oneOf(func(c *config, level sqlstore.Isolation) { c.isolation = level }, []choice[sqlstore.Isolation]{
			{"default", ""}, {"read-committed", sqlstore.ReadCommitted}, {"repeatable-read", sqlstore.RepeatableRead},
			{"serializable", serializable}}),
		caveat: isolatesOnlyLocks},
	{Name: "row-count", Default: "either", On: inMySQLOwn, scope: forBoth,
		Summary: "which rows of a write your MySQL driver counts; with `either`, a run counts those that changed, and [a verdict needs both](sql.md#row-counts-on-mysql)",
		Value: oneOf(func(c *config, matched bool) { c.matched = matched },
			[]choice[bool]{{"either", false}, {"changed", false}, {"matched", true}})},
	{Name: "pool", Default: "0", On: inRows, scope: forBoth,
		Summary: "how many connections the clients share; 0: no limit",
		Value:   integer(0, maxRows, func(c *config, n int64) { c.pool = int(n) })},
	{Name: "pooler", Default: "off", On: inRows, scope: forBoth,
		Summary: "whether the clients borrow a database session for each transaction or single statement, as behind PgBouncer in transaction mode",
		Value:   onOff(func(c *config, on bool) { c.pooler = on })},
	{Name: "index", Default: "on", On: inRows, scope: forData,
		Summary: "whether the stock table has an index",
		Value:   onOff(func(c *config, on bool) { c.index = on })},
	{Name: "coupons", Default: "0", On: inRows, scope: forData,
		Summary: "how many coupons there are to take",
		Value:   integer(0, maxRows, func(c *config, n int64) { c.coupons = int(n) })},
	{Name: "idle-timeout", Default: "0s", On: inRows, scope: forBoth,
		Summary: "how long a transaction, or a session with a session lock, may be idle before the server ends it: idle_in_transaction_session_timeout, idle_session_timeout, wait_timeout; 0s: for ever",
		Value:   duration(0, func(c *config, d time.Duration) { c.idleTimeout = d }),
		caveat:  idleBehindPooler},
	{Name: "poll", Default: "15s", On: inRedis | inConsul | inTables,
		Summary: "how long a waiter waits for a notification before it checks the lock again. The plain locks on Redis and in tables get no notifications, so they always wait this long. The other locks in tables ignore this parameter",
		Value:   duration(time.Millisecond, func(c *config, d time.Duration) { c.poll = d }),
		ignored: ignoresPoll},
	{Name: "lock-delay", Default: "15s", On: inConsul,
		Summary: "how long nobody can take a key after its holder's session is invalidated; 0s: no delay. With `kind=consul`, the default is the session's TTL, but at least 15s and at most 60s",
		Value: duration(0, func(c *config, d time.Duration) {
			c.consul.LockDelay = cmp.Or(d, consullock.NoLockDelay)
		})},
	{Name: "delay-poll", Default: "1s", On: inConsul,
		Summary: "the time between two attempts on a key in its lock-delay",
		Value:   duration(time.Millisecond, func(c *config, d time.Duration) { c.consul.DelayPoll = d })},
	{Name: "behavior", Default: "release", On: inConsul,
		Summary: "what becomes of the keys of a session that is invalidated",
		Value:   word(func(c *config, w string) { c.consul.Behavior = w }, "release", "delete")},
	{Name: "share-session", Default: "off", On: inConsul,
		Summary: "whether clients such as A1 and A2 act as goroutines of one service, and reuse each other's session",
		Value:   onOff(func(c *config, on bool) { c.shareSession = on })},
	{Name: "min-ttl", Default: "10s", On: inConsul,
		Summary: "session_ttl_min: the shortest session TTL that the server accepts",
		Value:   duration(verbs.MinTTL, func(c *config, d time.Duration) { c.consul.MinTTL = d })},
	{Name: "bound", Default: "1m", On: everywhere,
		Summary: "the time limit that invariants use, such as how long a lock may stay taken after its holder is gone",
		Value:   duration(time.Millisecond, func(c *config, d time.Duration) { c.bound = d })},
}

// alwaysRenewed rejects renew=off on stores with sessions.
func alwaysRenewed(in Backends, value string) error {
	if value != "off" || !inSessions.has(in) {
		return nil
	}
	return fmt.Errorf("locks on %s: renew=off has no meaning there", map[Backends]string{
		inZooKeeper: "ZooKeeper live as long as their session",
		inEtcd:      "etcd always renew their leases",
		inConsul:    "Consul always renew their sessions",
	}[in])
}

// ignoresTTL reports whether neither the lock nor a seat's hold has a time to live.
func ignoresTTL(x *Testbed) bool {
	return (inRows | inOwnSQL | inProcess).has(x.model.id) && !x.uses(verbs.Book)
}

func ignoresPoll(x *Testbed) bool {
	if x.kind.plain {
		return !(inRedis | inTables).has(x.model.id)
	}
	return !(inRedis | inConsul).has(x.model.id)
}

// cappedTimeout reports the first lease that is too short for the request timeout; see
// redislock.Config.RequestTimeout.
func cappedTimeout(x *Testbed) string {
	for _, r := range x.Roles {
		for _, s := range r.Steps {
			ttl := MustDuration(cmp.Or(s.Options["ttl"], s.Options["lease"], x.Params["ttl"]))
			if s.attempts() && x.cfg.redis.RequestTimeout > ttl/3 {
				return fmt.Sprintf("is cut to %v, a third of the TTL of %v, so that a lost request leaves time for another",
					(ttl / 3).Round(time.Millisecond), ttl)
			}
		}
	}
	return ""
}

const serializable sqlstore.Isolation = "serializable"

// isolatesOnlyLocks reports an isolation level that reaches the lock table but not the data.
func isolatesOnlyLocks(x *Testbed) string {
	if x.dataModel.id.has(inPostgresTables | inOwnSQL) {
		return ""
	}
	return fmt.Sprintf("counts only for the locks: it is ignored by %v, which keeps the data", x.dataModel.id)
}

// idleBehindPooler reports that the model's pooler keeps its sessions for ever.
func idleBehindPooler(x *Testbed) string {
	if x.cfg.idleTimeout > 0 && x.cfg.pooler && x.kind.sessionLocks {
		return "ends only idle transactions with pooler=on, not the pooler's sessions"
	}
	return ""
}

package testbed

import (
	"github.com/lockstep-sim/lockstep/base/slicex"
	casanti "github.com/lockstep-sim/lockstep/impl/caslock/antipattern"
	"github.com/lockstep-sim/lockstep/impl/consullock"
	consulanti "github.com/lockstep-sim/lockstep/impl/consullock/antipattern"
	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	etcdanti "github.com/lockstep-sim/lockstep/impl/etcdlock/antipattern"
	"github.com/lockstep-sim/lockstep/impl/lock"
	lockanti "github.com/lockstep-sim/lockstep/impl/lock/antipattern"
	"github.com/lockstep-sim/lockstep/impl/redislock"
	redisanti "github.com/lockstep-sim/lockstep/impl/redislock/antipattern"
	"github.com/lockstep-sim/lockstep/impl/sessionlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
	sqlanti "github.com/lockstep-sim/lockstep/impl/sqllock/antipattern"
	"github.com/lockstep-sim/lockstep/impl/zklock"
	zkanti "github.com/lockstep-sim/lockstep/impl/zklock/antipattern"
)

// Kind is a lock implementation that the parameter kind chooses.
type Kind struct {
	Name string
	builder
	Summary string
}

// builder creates the lock of a client. Each store has an adapter, such as onRedis,
// that makes one from a constructor in impl/.
type builder struct {
	// On is where the lock can live.
	On      Backends
	build   func(*Client) (lock.Locker, error)
	records bool // the locks are records: in tables of their own, or plain keys of etcd

	// Mistake is nil unless the lock is a wrong variant of a plain lock.
	Mistake *Mistake

	sessionLocks bool     // the locks belong to database sessions and need no table
	plain        bool     // a lock of impl/plain: it contains its scripts, polls, and uses the table in plainSchema
	ignores      []string // the parameters that the lock has no use for, although its store does
}

// Kinds lists the kinds of lock. The first one that lives in a store is that store's
// default.
var Kinds = []Kind{
	{"redis", onRedis(redislock.New),
		"the reference: SET NX PX with an owner, compare-and-delete, watchdog"},
	{"redis/count-from-reply", onRedis(redisanti.NewCountFromReply),
		"the holder counts a new lease from the reply instead of from the request"},
	{"redis/counted-permits", withPermits(redisanti.NewCountedPermits),
		"a counter of taken permits, so a dead holder's permit never comes back"},
	{"redis/fair", onRedis(redislock.NewFair),
		"a queue beside the lock, with a deadline for each waiter"},
	{"redis/get-then-delete", onRedis(redisanti.NewGetThenDelete),
		"the owner check and the DEL of the release are two commands"},
	{"redis/latch", onRedis(newLatch),
		"a count-down latch: many wait until it has been counted down"},
	{"redis/multi", multi(lock.NewMulti),
		"asking for the scenario's first lock takes all of its locks, or none"},
	{"redis/multi-kept", multi(lockanti.NewForgetfulMulti),
		"like redis/multi, but keeps the earlier locks when a later one is refused"},
	{"redis/plain", plainRedis(nil),
		"the plain lock, impl/plain/onredis; `renew=off` and `fencing=off` take its watchdog and its token away"},
	{"redis/plain/clock-on-failure", plainRedis(&Mistake{"clock-on-failure", "redis/quitting-watchdog"}),
		"redis/plain/no-timer, whose holder also stops if a renewal fails after the end of its lease"},
	{"redis/plain/count-from-reply", plainRedis(&Mistake{"count-from-reply", "redis/count-from-reply"}),
		"the plain lock with the mistake of redis/count-from-reply"},
	{"redis/plain/del", plainRedis(&Mistake{"redis2", "redis/plain-delete"}),
		"the plain lock with the mistake of redis/plain-delete"},
	{"redis/plain/del-in-time", plainRedis(&Mistake{"del-in-time", "redis/plain-delete"}),
		"redis/plain/del, which sends no DEL if its own clock says that the lease is over"},
	{"redis/plain/get-then-delete", plainRedis(&Mistake{"get-then-delete", "redis/get-then-delete"}),
		"the plain lock with the mistake of redis/get-then-delete"},
	{"redis/plain/no-timer", plainRedis(&Mistake{"no-timer", "redis/quitting-watchdog"}),
		"the plain lock, whose holder stops only when Redis reports that the key is not its own"},
	{"redis/plain/renew-without-owner", plainRedis(&Mistake{"renew-without-owner", "redis/renew-without-owner"}),
		"the plain lock with the mistake of redis/renew-without-owner"},
	{"redis/plain/setnx-defer", plainRedis(&Mistake{"setnx-defer", "redis/setnx-expire"}),
		"redis/plain/setnx-expire with a deferred DEL, which a crash skips"},
	{"redis/plain/setnx-expire", plainRedis(&Mistake{"redis1", "redis/setnx-expire"}),
		"the plain lock with the mistakes of redis/setnx-expire and redis/plain-delete"},
	{"redis/plain/setnx-retry", plainRedis(&Mistake{"setnx-retry", "redis/setnx-expire"}),
		"redis/plain/setnx-expire, which repeats a failed EXPIRE"},
	{"redis/plain/three-failures", plainRedis(&Mistake{"three-failures", "redis/quitting-watchdog"}),
		"redis/plain/no-timer, whose holder also stops after three failed renewals in a row"},
	{"redis/plain-delete", onRedis(redisanti.NewPlainDelete),
		"the release is DEL, whoever owns the key"},
	{"redis/polling", onRedis(redisanti.NewPolling),
		"a waiter asks again after every poll interval and gets no notifications"},
	{"redis/quitting-watchdog", onRedis(redisanti.NewQuittingWatchdog),
		"the watchdog stops at the first error, and the holder is never told"},
	{"redis/read-write", onRedis(withModes(redislock.NewReadWrite)),
		"readers share, a writer excludes; an upgrade is an error"},
	{"redis/redlock", on(inRedis, newRedlock),
		"a majority of independent servers must grant the lock"},
	{"redis/reentrant", onRedis(redislock.NewReentrant),
		"a hash of owner and hold count: its owner can enter again"},
	{"redis/renew-without-owner", onRedis(redisanti.NewRenewWithoutOwner),
		"the renewal is PEXPIRE, whoever owns the key"},
	{"redis/replicated", on(inRedis, newReplicated),
		"a grant counts once WAIT says that replicas have it"},
	{"redis/semaphore", withPermits(redislock.NewSemaphore),
		"as many holders as there are permits, each with its own expiry"},
	{"redis/setnx-expire", onRedis(redisanti.NewSetnxExpire),
		"SETNX, and the time to live in a second command"},
	{"redis/token-read-later", onRedis(redisanti.NewTokenReadLater),
		"a write takes its token from the shared counter, not from the grant"},
	{"redis/unstopped-watchdog", onRedis(redisanti.NewUnstoppedWatchdog),
		"the release does not stop the renewal"},
	{"redis/waiting-upgrade", onRedis(redisanti.NewWaitingUpgrade),
		"a reader that asks to write waits until it is the only reader"},

	{"zookeeper", onZooKeeper(zklock.New),
		"the reference: ephemeral sequential nodes, each waits for the one before it"},
	{"zookeeper/abandoned-node", onZooKeeper(zkanti.NewAbandonedNode),
		"a failed attempt leaves its node in the queue"},
	{"zookeeper/any-writer", onZooKeeper(zkanti.NewAnyWriter),
		"a reader waits for any writer in the queue, even a later one"},
	{"zookeeper/herd", onZooKeeper(zkanti.NewHerdWatch),
		"every waiter watches the holder's node"},
	{"zookeeper/immortal-session", onZooKeeper(zkanti.NewImmortalSession),
		"the holder assumes that its session never expires"},
	{"zookeeper/numeric-order", onZooKeeper(zkanti.NewNumericOrder),
		"the queue is sorted by the numbers in the names"},
	{"zookeeper/one-node", onZooKeeper(zkanti.NewOneNode),
		"all contend for one ephemeral node, without a queue"},
	{"zookeeper/plain", plainZooKeeper(nil),
		"the plain lock, impl/plain/onzookeeper, with a session for each attempt"},
	{"zookeeper/plain/abandoned-node", plainZooKeeper(&Mistake{"abandoned-node", "zookeeper/abandoned-node"}),
		"the plain lock with the mistake of zookeeper/abandoned-node"},
	{"zookeeper/plain/gone-means-turn", plainZooKeeper(&Mistake{"gone-means-turn", "zookeeper/predecessor-gone"}),
		"the plain lock, whose waiter takes the lock whenever its predecessor has gone"},
	{"zookeeper/plain/herd", plainZooKeeper(&Mistake{"herd", "zookeeper/herd"}),
		"the plain lock with the mistake of zookeeper/herd"},
	{"zookeeper/plain/immortal-session", plainZooKeeper(&Mistake{"immortal-session", "zookeeper/immortal-session"}),
		"the plain lock with the mistake of zookeeper/immortal-session"},
	{"zookeeper/plain/nothing-to-watch", plainZooKeeper(&Mistake{"nothing-to-watch", "zookeeper/predecessor-gone"}),
		"the plain lock, whose waiter takes the lock if its predecessor goes before the watch is set"},
	{"zookeeper/plain/predecessor-gone", plainZooKeeper(&Mistake{"predecessor-gone", "zookeeper/predecessor-gone"}),
		"the plain lock with the mistake of zookeeper/predecessor-gone"},
	{"zookeeper/plain/watch-gap", plainZooKeeper(&Mistake{"watch-gap", "zookeeper/watch-gap"}),
		"the plain lock with the mistake of zookeeper/watch-gap"},
	{"zookeeper/plain/watch-queue", plainZooKeeper(&Mistake{"watch-queue", "zookeeper/herd"}),
		"the plain lock, whose waiters all watch the list of nodes"},
	{"zookeeper/predecessor-gone", onZooKeeper(zkanti.NewPredecessorGone),
		"a waiter whose predecessor has gone takes the lock without looking again"},
	{"zookeeper/read-write", onZooKeeper(withModes(zklock.NewReadWrite)),
		"readers and writers in one queue; a reader waits only for earlier writers"},
	{"zookeeper/replaced-key", onZooKeeper(zkanti.NewReplacedKey),
		"characters of the key that do not suit a path are replaced"},
	{"zookeeper/unprotected-create", onZooKeeper(zkanti.NewUnprotectedCreate),
		"the client repeats a CREATE whose reply was lost"},
	{"zookeeper/watch-gap", onZooKeeper(zkanti.NewWatchGap),
		"a waiter does not check the queue again after setting its watch"},

	{"etcd", onEtcd(etcdlock.NewOnStore),
		"the reference: a queue of keys by create revision, each waiter watches the one before its own"},
	{"etcd/cas", onCAS(unchanged),
		"one key without a lease, changed by compare-and-swap; a waiter takes over when it has seen no change for the TTL"},
	{"etcd/cas-timestamp", onCAS(casanti.TrustTimestamp),
		"like etcd/cas, but a waiter compares the holder's expiry time with its own clock"},
	{"etcd/granted-without-key", onEtcd(etcdanti.NewGrantedWithoutKey),
		"a waiter with nobody ahead of it takes the lock without checking that its own key still exists"},
	{"etcd/herd", onEtcd(etcdanti.NewHerdWatch),
		"one key that all waiters watch"},
	{"etcd/ignore-keepalive", onEtcd(etcdanti.NewIgnoreKeepAlive),
		"the holder sends keep-alives but ignores their results"},
	{"etcd/plain", plainEtcd(nil),
		"the plain lock, impl/plain/onetcd, with a lease for each attempt"},
	{"etcd/plain/ignore-keepalive", plainEtcd(&Mistake{"ignore-keepalive", "etcd/ignore-keepalive"}),
		"the plain lock with the mistake of etcd/ignore-keepalive"},
	{"etcd/plain/no-deadline", plainEtcd(&Mistake{"no-deadline", "etcd/ignore-keepalive"}),
		"the plain lock, whose holder stops only when etcd reports that its lease is gone"},
	{"etcd/session-key", on(inEtcd, newSessionKey),
		"one key for each session, as in etcd's own mutex; clients such as A1 and A2 share a session"},
	{"etcd/unconditional-delete", onEtcd(etcdanti.NewUnconditionalDelete),
		"the release deletes the key, whoever created it"},
	{"etcd/watch-gap", onEtcd(etcdanti.NewWatchGap),
		"a refused client opens a watch without checking the lock again"},
	{"etcd/watch-past", onEtcd(etcdanti.NewWatchPast),
		"a refused client watches from the revision after the refusal"},

	{"consul", onConsul(consullock.New),
		"the reference: a session holds keys, which it takes and frees in conditional transactions"},
	{"consul/broken-watch", onConsul(consulanti.NewBrokenWatch),
		"the holder mistakes a failed watch for a lost lock, and releases nothing"},
	{"consul/plain", plainConsul(nil),
		"the plain lock, impl/plain/onconsul, with a session for each attempt and a lock-delay of one TTL"},
	{"consul/plain/no-delay", plainConsul(&Mistake{"no-delay", "consul"}),
		"the plain lock with a lock-delay of 1 ms"},
	{"consul/session-owner", onConsul(consulanti.NewSessionOwner),
		"the session is the owner: PUT ?acquire and PUT ?release, with one session for the whole process"},
	{"consul/stuck-index", onConsul(consulanti.NewStuckIndex),
		"a waiter keeps the largest index that it has seen"},

	{"sqlite", onTable(inSQLite, sqllock.New),
		"the reference: a row with an owner and an expiry, taken, renewed and freed by one statement each"},
	{"sqlite/application-clock", onTable(inSQLite, sqlanti.NewApplicationClock),
		"the client's clock decides what has expired"},
	{"sqlite/insert-only", onTable(inSQLite, sqlanti.NewInsertOnly),
		"a row that is inserted and deleted, without an expiry"},
	{"sqlite/plain", plainTable(inSQLite, nil),
		"the plain lock, impl/plain/intable; `renew=off` takes its watchdog away"},
	{"sqlite/plain/application-clock", plainTable(inSQLite, &Mistake{"application-clock", "sqlite/application-clock"}),
		"the plain lock with the mistake of sqlite/application-clock"},
	{"sqlite/plain/insert-only", plainTable(inSQLite, &Mistake{"insert-only", "sqlite/insert-only"}),
		"the plain lock with the mistake of sqlite/insert-only"},
	{"sqlite/plain/mixed-clocks", plainTable(inSQLite, &Mistake{"mixed-clocks", "sqlite/application-clock"}),
		"the plain lock, whose expiry the database's clock sets and the client's clock judges"},
	{"sqlite/record", onRecords(newRecord),
		"the lock record: a transaction reads the row, writes the owner and commits; each grant has its own owner id"},
	{"sqlite/release-by-commit", onRecords(newReleaseByCommit),
		"the lock record, but the holder mistakes the end of a transaction for a release"},
	{"sqlite/release-without-owner", onTable(inSQLite, sqlanti.NewReleaseWithoutOwner),
		"the release matches the lock's name but not its owner"},
	{"sqlite/shared-owner", onRecords(newSharedOwner),
		"the lock record, with one owner for all clients of a service: A for A1 and A2"},
	{"sqlite/two-step-clean-up", onTable(inSQLite, newTwoStepCleanUp),
		"the clean-up looks for expired rows and then deletes them by name"},

	{"postgres", onTable(inPostgresTables, sqllock.New),
		"the reference: a row with an owner and an expiry, as on sqlite"},
	{"postgres/plain", plainTable(inPostgresTables, nil),
		"the plain lock, impl/plain/intable, as on sqlite"},

	{"rowlock", on(inRows, newRowMutex),
		"the reference: a row that a transaction keeps locked for as long as it lasts"},
	{"rowlock/plain", plainRow(),
		"the plain lock, impl/plain/inrow"},

	{"sessionlock", onDBSession(sessionlock.New),
		"the production lock: pg_advisory_lock or GET_LOCK on a connection that the holder keeps"},
	{"sessionlock/pooled", onDBSession(newPooledLocker),
		"lock and unlock run in whichever session the pool offers"},

	// After rowlock, which scenario files rely on as the default of the store mysql.
	{"mysql", onTable(inMySQLTables, sqllock.New),
		"the lock table: an upsert takes the row, and a SELECT reads the token back"},
	{"mysql/expiry-first", onTable(inMySQLTables, sqlanti.NewExpiryFirst),
		"the take-over assigns the expiry before the owner, and MySQL assigns from left to right"},

	{"local-mutex", on(inProcess, newLocalMutex),
		"a mutex in the memory of each process: no shared lock at all"},
}

func findKind(name string) *Kind {
	return slicex.FindPointer(Kinds, func(k *Kind) bool { return k.Name == name })
}

// on returns a builder for backends of type B.
func on[B backend](where Backends, build func(B, *Client) (lock.Locker, error)) builder {
	return builder{On: where, build: func(c *Client) (lock.Locker, error) { return build(c.x.backend.(B), c) }}
}

func unchanged[L lock.Locker](l L) lock.Locker { return l }

func newLocalMutex(_ noStore, c *Client) (lock.Locker, error) {
	return lockanti.NewLocalMutex(c.clk), nil
}

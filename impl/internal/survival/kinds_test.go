package survival

import (
	"context"
	"database/sql"

	"github.com/hashicorp/consul/api"
	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/caslock"
	"github.com/lockstep-sim/lockstep/impl/consullock"
	_ "github.com/lockstep-sim/lockstep/impl/drivers/embedded/consul"
	_ "github.com/lockstep-sim/lockstep/impl/drivers/embedded/etcd"
	_ "github.com/lockstep-sim/lockstep/impl/drivers/embedded/redis"
	_ "github.com/lockstep-sim/lockstep/impl/drivers/embedded/sqlite"
	_ "github.com/lockstep-sim/lockstep/impl/drivers/embedded/zk"
	_ "github.com/lockstep-sim/lockstep/impl/drivers/sqlite"
	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// kind is one lock of [list].
type kind struct {
	open openFunc
	// table is the SQL table with a row for each key.
	table string
	// plain locks end Acquire at the first error.
	plain bool
	// votes means that contenders can split the servers among them, so that none wins.
	votes bool
	// closesConnection means that Close is that of zkconn, and not the locker's.
	closesConnection bool
}

// kinds are named STORE/LOCK, after one of [stores].
var kinds = map[string]kind{
	"redis/mutex":        {open: url("redis", "ttl=TTL")},
	"redis/fenced":       {open: url("redis", "ttl=TTL&fencing=true")},
	"redis/fair":         {open: url("redis", "ttl=TTL&kind=fair")},
	"redis/reentrant":    {open: url("redis", "ttl=TTL&kind=reentrant")},
	"redis/reader":       {open: on(dialRedis, redisSide((*redislock.ReadWrite).Reader))},
	"redis/writer":       {open: on(dialRedis, redisSide((*redislock.ReadWrite).Writer))},
	"redis/semaphore":    {open: on(dialRedis, redisSemaphore)},
	"redlock/mutex":      {open: url("redlock", "ttl=TTL"), votes: true},
	"replica/replicated": {open: on(dialRedis, redisReplicated)},
	"sentinel/mutex":     {open: url("redis+sentinel", "ttl=TTL")},
	"sentinel/fair":      {open: url("redis+sentinel", "ttl=TTL&kind=fair&fencing=true")},
	"cluster/mutex":      {open: url("redis+cluster", "ttl=TTL")},
	"cluster/fair":       {open: url("redis+cluster", "ttl=TTL&kind=fair&fencing=true")},

	"postgres/table":   {open: url("postgres", "ttl=TTL&sslmode=disable"), table: "lockstep_locks"},
	"postgres/record":  {open: on(dialPostgres, record(dialect.Postgres())), table: "lockstep_records"},
	"postgres/row":     {open: on(dialPostgres, row(dialect.Postgres())), table: "lockstep_rows"},
	"postgres/session": {open: url("postgres+session", "sslmode=disable")},
	"mysql/table":      {open: url("mysql", "ttl=TTL&tls=false"), table: "lockstep_locks"},
	"mysql/record":     {open: on(dialMySQL, record(dialect.MySQL())), table: "lockstep_records"},
	"mysql/row":        {open: on(dialMySQL, row(dialect.MySQL())), table: "lockstep_rows"},
	"mysql/session":    {open: url("mysql+session", "tls=false")},
	"mariadb/table":    {open: url("mysql", "ttl=TTL&tls=false"), table: "lockstep_locks"},
	"mariadb/record":   {open: on(dialMySQL, record(dialect.MySQL())), table: "lockstep_records"},
	"mariadb/row":      {open: on(dialMySQL, row(dialect.MySQL())), table: "lockstep_rows"},
	"mariadb/session":  {open: url("mysql+session", "tls=false")},
	"sqlite/table":     {open: url("sqlite", "ttl=TTL"), table: "lockstep_locks"},

	"zookeeper/mutex":      {open: url("zk", "ttl=TTL&accept=several-servers")},
	"zookeeper/owned":      {open: zkOwned},
	"zookeeper/connection": {open: on(dialZooKeeper, zkConnection), closesConnection: true},
	"zookeeper/reader":     {open: on(dialZooKeeper, zkSide((*zklock.ReadWrite).Reader))},
	"zookeeper/writer":     {open: on(dialZooKeeper, zkSide((*zklock.ReadWrite).Writer))},
	"zookeeper/semaphore":  {open: on(dialZooKeeper, zkSemaphore)},

	"etcd/mutex": {open: url("etcd", "ttl=TTL")},
	"etcd/cas":   {open: on(dialEtcd, etcdCAS), plain: true},

	"consul/mutex":     {open: url("consul", "ttl=TTL")},
	"consul/deleting":  {open: on(dialConsul, consulDeleting)},
	"consul/semaphore": {open: on(dialConsul, consulSemaphore)},

	"embedded/redis":  {open: embedded("redis")},
	"embedded/sqlite": {open: embedded("sqlite")},
	"embedded/zk":     {open: embedded("zk")},
	"embedded/etcd":   {open: embedded("etcd")},
	"embedded/consul": {open: embedded("consul")},
}

func (at target) redis() redislock.Config {
	return redislock.Config{TTL: at.TTL, RequestTimeout: at.Timeout}
}

func redisSide(side func(*redislock.ReadWrite) lock.Locker) builder[*redis.Client] {
	return func(rdb *redis.Client, at target) (lock.Client, error) {
		rw, err := redislock.NewReadWrite(rdb, at.redis())
		if err != nil {
			return nil, err
		}
		return closing{side(rw), rw.Close}, nil
	}
}

func redisSemaphore(rdb *redis.Client, at target) (lock.Client, error) {
	return redislock.NewSemaphore(rdb, 1, at.redis())
}

func redisReplicated(rdb *redis.Client, at target) (lock.Client, error) {
	return redislock.NewReplicated(rdb, 1, at.redis())
}

func record(d dialect.Dialect) builder[*sql.DB] {
	return func(db *sql.DB, at target) (lock.Client, error) {
		cfg := rowlock.RecordConfig{Dialect: d, TTL: at.TTL, RequestTimeout: at.Timeout}
		return withSchema(rowlock.NewRecord(db, cfg))
	}
}

func row(d dialect.Dialect) builder[*sql.DB] {
	return func(db *sql.DB, at target) (lock.Client, error) {
		return withSchema(rowlock.NewMutex(db, rowlock.MutexConfig{Dialect: d, RequestTimeout: at.Timeout}))
	}
}

func withSchema(l rowLocker, err error) (lock.Client, error) {
	if err != nil {
		return nil, err
	}
	return l, l.CreateSchema(context.Background())
}

// zooKeeper accepts several addresses, because a failure may put several proxies before one server.
func (at target) zooKeeper() zklock.Config {
	return zklock.Config{Base: "/" + at.Space, RequestTimeout: at.Timeout, Accept: lock.RiskSeveralServers}
}

func zkOwned(ctx context.Context, at target) (lock.Client, error) {
	l, err := zklock.Open(ctx, at.url("zk", "session=TTL&accept=several-servers&dial="+at.dial().String()))
	if err != nil {
		return nil, err
	}
	return l, nil
}

// zkConnection returns a mutex whose application closes only the connection.
func zkConnection(conn *zkconn.Client, at target) (lock.Client, error) {
	l, err := zklock.New(conn, at.zooKeeper())
	return closing{l, func() error { return nil }}, err
}

func zkSide(side func(*zklock.ReadWrite) lock.Locker) builder[*zkconn.Client] {
	return func(conn *zkconn.Client, at target) (lock.Client, error) {
		rw, err := zklock.NewReadWrite(conn, at.zooKeeper())
		if err != nil {
			return nil, err
		}
		return closing{side(rw), rw.Close}, nil
	}
}

func zkSemaphore(conn *zkconn.Client, at target) (lock.Client, error) {
	return zklock.NewSemaphore(conn, 1, at.zooKeeper())
}

func etcdCAS(kv etcdlock.Store, at target) (lock.Client, error) {
	return &plainClient{locker: caslock.Locker{Store: caslock.Etcd{KV: kv}, TTL: at.TTL}}, nil
}

func consulDeleting(c *api.Client, at target) (lock.Client, error) {
	cfg := consullock.Config{TTL: at.TTL, RequestTimeout: at.Timeout, Behavior: consullock.BehaviorDelete}
	cfg.Accept = lock.RiskLockDelay
	return consullock.New(c, cfg)
}

func consulSemaphore(c *api.Client, at target) (lock.Client, error) {
	return consullock.NewSemaphore(c, 1, consullock.Config{TTL: at.TTL, RequestTimeout: at.Timeout})
}

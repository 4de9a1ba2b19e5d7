package survival

import (
	"context"
	"database/sql"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/consul/api"
	"github.com/redis/go-redis/v9"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// target contains all that a client needs to open, also in another process.
type target struct {
	Hosts          []string
	User, Password string
	Space          string // the path of a URL: a database, a file, a base node or a primary's name
	TTL, Timeout   time.Duration
}

func (at target) paced(p pace) target {
	at.TTL, at.Timeout = p.ttl, p.timeout
	return at
}

// dial returns the limit of Open. A client may spend a share of it on a silent address.
func (at target) dial() time.Duration { return 5 * at.Timeout }

// url returns the target as a URL, and fills in TTL in its parameters.
func (at target) url(scheme, params string) string {
	login := ""
	if at.Password != "" {
		login = at.User + ":" + at.Password + "@"
	}
	params = strings.Replace(params, "TTL", at.TTL.String(), 1)
	return fmt.Sprintf("%s://%s%s/%s?%s", scheme, login, strings.Join(at.Hosts, ","), at.Space, params)
}

type openFunc func(context.Context, target) (lock.Client, error)

func url(scheme, params string) openFunc {
	return func(ctx context.Context, at target) (lock.Client, error) {
		return lock.Open(ctx, at.url(scheme, fmt.Sprintf("%s&timeout=%v&dial=%v", params, at.Timeout, at.dial())))
	}
}

func embedded(server string) openFunc {
	return func(ctx context.Context, at target) (lock.Client, error) {
		return lock.Open(ctx, fmt.Sprintf("embedded:%s?dial=%v", server, at.dial()))
	}
}

// builder makes a lock on the application's own connection.
type builder[C any] func(C, target) (lock.Client, error)

// on opens a lock that has no URL. Its Close closes the lock and then the connection.
func on[C any](dial func(context.Context, target) (conn C, hangUp func(), err error), build builder[C]) openFunc {
	return func(ctx context.Context, at target) (lock.Client, error) {
		conn, hangUp, err := dial(ctx, at)
		if err != nil {
			return nil, err
		}
		l, err := build(conn, at)
		if err != nil {
			hangUp()
			return nil, err
		}
		return closing{l, func() error {
			defer hangUp()
			return l.Close()
		}}, nil
	}
}

func dialRedis(_ context.Context, at target) (*redis.Client, func(), error) {
	rdb := redis.NewClient(&redis.Options{
		Addr: at.Hosts[0], Username: at.User, Password: at.Password,
		ReadTimeout: at.Timeout, ContextTimeoutEnabled: true, MaxRetries: -1,
	})
	return rdb, func() { _ = rdb.Close() }, nil
}

func dialPostgres(_ context.Context, at target) (*sql.DB, func(), error) {
	params := "sslmode=disable"
	if len(at.Hosts) > 1 {
		params += "&connect_timeout=1" // or pgx spends all of a request's time on a silent host
		params += "&target_session_attrs=read-write"
	}
	return dialSQL("postgres", at.url("postgres", params))
}

func dialMySQL(_ context.Context, at target) (*sql.DB, func(), error) {
	dsn := fmt.Sprintf("%s:%s@tcp(%s)/%s?interpolateParams=true", at.User, at.Password, at.Hosts[0], at.Space)
	return dialSQL("mysql", dsn)
}

func dialSQL(name, dsn string) (*sql.DB, func(), error) {
	db, _, err := sqltest.Dial(name, dsn)
	if err != nil {
		return nil, nil, err
	}
	db.SetMaxIdleConns(poolSize)
	return db, func() { _ = db.Close() }, nil
}

func dialZooKeeper(ctx context.Context, at target) (*zkconn.Client, func(), error) {
	conn, err := zkconn.Dial(ctx, zkconn.Config{Servers: at.Hosts, SessionTimeout: at.TTL, DialTimeout: at.dial()})
	return conn, conn.Close, err
}

func dialEtcd(_ context.Context, at target) (etcdlock.Store, func(), error) {
	c, err := etcdClient(at)
	if err != nil {
		return nil, nil, err
	}
	return etcdlock.NewStore(c), func() { _ = c.Close() }, nil
}

func etcdClient(at target) (*clientv3.Client, error) {
	return etcdlock.NewClient(clientv3.Config{
		Endpoints: at.Hosts, Username: at.User, Password: at.Password, Logger: zap.NewNop(),
		DialKeepAliveTime: 10 * time.Second, DialKeepAliveTimeout: at.Timeout, // finds a silent member
	})
}

func dialConsul(_ context.Context, at target) (*api.Client, func(), error) {
	transport := api.DefaultConfig().Transport
	c, err := api.NewClient(&api.Config{Address: at.Hosts[0], Token: at.Password, Transport: transport})
	return c, transport.CloseIdleConnections, err
}

// closing gives a locker another Close.
type closing struct {
	lock.Locker
	close func() error
}

func (c closing) Close() error { return c.close() }

// plainClient adapts a lock that takes no options and has no Close. It drops the options,
// and releases all leases in Close, as an application would.
type plainClient struct {
	locker lock.Locker
	mu     sync.Mutex
	leases []lock.Lease
}

func (c *plainClient) Acquire(ctx context.Context, key string, _ ...lock.Option) (lock.Lease, error) {
	return c.keep(c.locker.Acquire(ctx, key))
}

func (c *plainClient) TryAcquire(ctx context.Context, key string, _ ...lock.Option) (lock.Lease, error) {
	return c.keep(c.locker.TryAcquire(ctx, key))
}

func (c *plainClient) keep(lease lock.Lease, err error) (lock.Lease, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if err == nil {
		c.leases = append(c.leases, lease)
	}
	return lease, err
}

func (c *plainClient) Close() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, lease := range c.leases {
		_ = lease.Release(context.Background()) // it may have ended
	}
	return nil
}

package survival

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"

	_ "github.com/lockstep-sim/lockstep/impl/drivers/mysql"
	_ "github.com/lockstep-sim/lockstep/impl/drivers/postgres"
	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// database describes a product that carries the four SQL locks.
type database struct {
	name     string
	url, dsn string
	// session finds a connection by the client's port, and kill ends it.
	session, kill string
	// mistakes maps a part of the expected error to a change of url and dsn.
	mistakes map[string]*strings.Replacer
}

var postgres = database{
	name:    "postgres",
	url:     "postgres://postgres@HOSTS/postgres?sslmode=disable",
	dsn:     "postgres://postgres@HOSTS/postgres?sslmode=disable&target_session_attrs=read-write",
	session: "SELECT pid FROM pg_stat_activity WHERE client_port = %d",
	kill:    "SELECT pg_terminate_backend(%d)",
	mistakes: map[string]*strings.Replacer{
		"SQLSTATE 28000":     strings.NewReplacer("postgres@", stranger+"@"),
		`database "nowhere"`: strings.NewReplacer("/postgres?", "/nowhere?"),
		"TLS":                strings.NewReplacer("=disable", "=require"),
	},
}

var mariadb = database{
	name:    "mariadb",
	url:     "mysql://lockstep:lockstep@HOSTS/lockstep?tls=false",
	dsn:     "lockstep:lockstep@tcp(HOSTS)/lockstep?tls=false&interpolateParams=true",
	session: "SELECT ID FROM information_schema.PROCESSLIST WHERE HOST = '127.0.0.1:%d'",
	kill:    "KILL %d",
	mistakes: map[string]*strings.Replacer{
		"Access denied":    strings.NewReplacer(":lockstep@", ":"+password+"@"),
		"Unknown database": strings.NewReplacer("/lockstep?", "/nowhere?"),
	},
}

func startPostgres(t *testing.T) []backend {
	return postgres.backends(t, realserver.Postgres(t, "max_connections=800").Addr())
}

func startMariaDB(t *testing.T) []backend {
	addr := realserver.MariaDB(t).Addr()
	_, err := mariadb.admin(t, addr).Exec("SET GLOBAL max_connections = 800, max_connect_errors = 100000")
	must(t, err)
	return mariadb.backends(t, addr)
}

func startMySQL(t *testing.T) []backend {
	mysql := mariadb
	mysql.name = "mysql"
	return mysql.backends(t, realserver.MySQL(t, "max-connections=800", "max-connect-errors=100000").Addr())
}

func (d database) backends(t *testing.T, addr string) []backend {
	admin := d.admin(t, addr)
	disconnect := func(w *world) error { return d.disconnect(admin, w.proxy.sources()) }
	deleteFrom := func(table string) func(*world) error {
		return func(w *world) error {
			_, err := admin.Exec("DELETE FROM " + table + " WHERE name = '" + w.key + "'")
			return err
		}
	}
	holds := func(w *world) (n int, err error) {
		err = admin.QueryRow("SELECT COUNT(*) FROM lockstep_records_holds WHERE name = '" + w.key + "'").Scan(&n)
		return n, err
	}
	return []backend{
		d.complete(addr, database.table, backend{name: "table", erase: deleteFrom("lockstep_locks")}),
		d.complete(addr, database.record, backend{name: "record", erase: deleteFrom("lockstep_records"), litter: holds}),
		d.complete(addr, database.row, backend{name: "row", erase: disconnect, pinned: true, cannotFree: d.name != "postgres"}),
		d.complete(addr, database.sessionLock, backend{name: "session", erase: disconnect, pinned: true}),
	}
}

// complete adds the right and the wrong ways to open b.
func (d database) complete(addr string, kind func(database) opener, b backend) backend {
	b.polls = true
	b.servers, b.open, b.mistakes = []string{addr}, kind(d), map[string]opener{}
	for want, change := range d.mistakes {
		b.mistakes[want] = kind(database{name: d.name, url: change.Replace(d.url), dsn: change.Replace(d.dsn)})
	}
	return b
}

func (d database) table() opener { return byURL(d.url + "&ttl=TTL") }

func (d database) sessionLock() opener { return byURL(strings.Replace(d.url, ":", "+session:", 1)) }

func (d database) record() opener {
	return d.byPool(func(db *sql.DB, kind dialect.Dialect, p pace) (rowLocker, error) {
		return rowlock.NewRecord(db, rowlock.RecordConfig{Dialect: kind, TTL: p.ttl, RequestTimeout: p.timeout})
	})
}

func (d database) row() opener {
	return d.byPool(func(db *sql.DB, kind dialect.Dialect, p pace) (rowLocker, error) {
		return rowlock.NewMutex(db, rowlock.MutexConfig{Dialect: kind, RequestTimeout: p.timeout})
	})
}

type rowLocker interface {
	client
	CreateSchema(context.Context) error
	Ping(context.Context) error
}

// byPool opens a lock that has no URL. The first client creates the tables.
func (d database) byPool(build func(*sql.DB, dialect.Dialect, pace) (rowLocker, error)) opener {
	var schema sync.Once
	return func(ctx context.Context, hosts string, p pace) (client, error) {
		db, kind, err := d.dial(hosts)
		if err != nil {
			return nil, err
		}
		l, err := build(db, kind, p)
		if err == nil {
			schema.Do(func() { err = l.CreateSchema(ctx) })
			err = cmp.Or(err, l.Ping(ctx))
		}
		if err != nil {
			return nil, errors.Join(err, db.Close())
		}
		return pooled{l, db}, nil
	}
}

// pooled is a client that closes its pool.
type pooled struct {
	client
	db *sql.DB
}

func (p pooled) Close() error {
	defer p.db.Close()
	return p.client.Close()
}

func (d database) dial(hosts string) (*sql.DB, dialect.Dialect, error) {
	return sqltest.Dial(d.name, strings.Replace(d.dsn, "HOSTS", hosts, 1))
}

func (d database) admin(t *testing.T, addr string) *sql.DB {
	db, _, err := d.dial(addr)
	must(t, err)
	db.SetMaxOpenConns(2)
	return closeLater(t, db)
}

// disconnect ends the sessions that come from the given ports.
func (d database) disconnect(admin *sql.DB, ports []int) error {
	for _, port := range ports {
		var id int
		err := admin.QueryRow(fmt.Sprintf(d.session, port)).Scan(&id)
		if err == nil {
			_, err = admin.Exec(fmt.Sprintf(d.kill, id))
		}
		if err != nil && !errors.Is(err, sql.ErrNoRows) {
			return err
		}
	}
	return nil
}

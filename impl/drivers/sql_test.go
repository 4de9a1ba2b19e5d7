package drivers_test

import (
	"context"
	"database/sql"
	"errors"
	"net"
	"net/url"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// patient are time limits that suit a busy machine.
const patient = "?dial=1m&timeout=9s"

func dialSQL(t *testing.T, driver, dsn string) *sql.DB {
	db, _, err := sqltest.Dial(driver, dsn)
	must(t, err)
	t.Cleanup(func() { _ = db.Close() })
	return db
}

func number(t *testing.T, db *sql.DB, query string) (n int) {
	t.Helper()
	must(t, db.QueryRow(query).Scan(&n))
	return n
}

// crowd takes and releases 200 locks, 50 at a time.
func crowd(t *testing.T, l lock.Locker) {
	var wg sync.WaitGroup
	for i := range 50 {
		wg.Go(func() {
			for range 4 {
				if err := lock.Do(t.Context(), l, "crowd:"+strconv.Itoa(i), func(context.Context) error { return nil }); err != nil {
					t.Error(err)
				}
			}
		})
	}
	wg.Wait()
}

// sessionPool checks that session locks are limited by pool, and only by that.
func sessionPool(t *testing.T, rawURL string) {
	unlimited, limited := open(t, rawURL), open(t, rawURL+"&pool=1")
	for i := range 12 {
		_, err := unlimited.TryAcquire(t.Context(), "many:"+strconv.Itoa(i))
		must(t, err)
	}
	first, err := limited.Acquire(t.Context(), "first")
	must(t, err)
	brief, cancel := context.WithTimeout(t.Context(), 200*time.Millisecond)
	defer cancel()
	if _, err := limited.Acquire(brief, "second"); err == nil || errors.Is(err, lock.ErrHeld) {
		t.Errorf("Acquire with a full pool = %v, want an error other than ErrHeld", err)
	}
	must(t, first.Release(t.Context()))
	_, err = limited.Acquire(t.Context(), "second")
	must(t, err)
}

func TestOpen_postgres(t *testing.T) {
	t.Parallel()
	server := realserver.Postgres(t)
	admin := dialSQL(t, "postgres", server.DSN())
	at := "://postgres@" + server.Addr() + "/postgres" + patient
	works(t, "postgres"+at+"&notify=false&table=other_locks")

	t.Run("pool", func(t *testing.T) {
		c := open(t, "postgres"+at+"&notify=false&application_name=crowd")
		crowd(t, c)
		if n := number(t, admin, "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'crowd'"); n < 3 || n > 10 {
			t.Errorf("%d connections stay open, want 3 to 10", n)
		}
	})
	t.Run("pool of one with a listener", func(t *testing.T) {
		holder, waiter := open(t, "postgres"+at), open(t, "postgres"+at+"&pool=1&application_name=one")
		lease, err := holder.Acquire(t.Context(), "one")
		must(t, err)
		result := sqltest.Wait(t, waiter, "one")
		const listening = "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'one' AND query ILIKE 'listen%'"
		for tick := time.Tick(10 * time.Millisecond); number(t, admin, listening) == 0; {
			<-tick
		}
		must(t, lease.Release(t.Context()))
		_, err = result()
		must(t, err)
	})
	t.Run("session pool", func(t *testing.T) { sessionPool(t, "postgresql+session"+at) })
	t.Run("an application's URL", func(t *testing.T) {
		_, err := admin.Exec("CREATE SCHEMA shop")
		must(t, err)
		works(t, "postgresql"+at+"&options=-c%20search_path%3Dshop&table=shop_locks&connect_timeout=60&target_session_attrs=read-write"+
			"&pool_max_conns=4&pool_ping_timeout=1s&statement_timeout=1&default_query_exec_mode=simple_protocol&application_name=it%27s%5C")
		if number(t, admin, "SELECT count(*) FROM shop.shop_locks") == 0 {
			t.Error("the lock is not in the schema of the URL")
		}
		_, err = admin.Exec(`CREATE SCHEMA "Prisma"`)
		must(t, err)
		works(t, "postgresql"+at+"&schema=Prisma&table=prisma_locks&connection_limit=5")
		if number(t, admin, `SELECT count(*) FROM "Prisma".prisma_locks`) == 0 {
			t.Error("the lock is not in the schema that Prisma's parameter names")
		}
		host, port, _ := net.SplitHostPort(server.Addr())
		works(t, "postgresql://"+patient+"&user=postgres&dbname=postgres&host="+host+"&port="+port)
	})
	t.Run("private CA", func(t *testing.T) {
		certs, other := newCertificates(t, "127.0.0.1"), newCertificates(t, "127.0.0.1")
		base := "postgres://postgres@" + certs.listenTLS(t, "postgres", server.Addr()) + "/postgres" + patient + certs.identity()
		works(t, base+certs.trust()+"&sslmode=verify-full")
		refused(t, base+other.trust(), "unknown authority")
	})
	t.Run("unsafe server", func(t *testing.T) {
		const readOnly = "&options=-c%20default_transaction_read_only%3Don"
		unsafeAtOpen(t, "postgres"+at+readOnly)
		unsafeAtOpen(t, "postgres+session"+at+readOnly)
	})
	t.Run("TLS required", func(t *testing.T) { refused(t, "postgres"+at+"&ssl=true", "refused TLS") })
}

func TestOpen_mysql(t *testing.T) {
	t.Parallel()
	certs, other := newCertificates(t, "127.0.0.2"), newCertificates(t, "127.0.0.1")
	server := realserver.MySQL(t, "autocommit=0", "completion_type=CHAIN", "ssl-ca="+certs.ca, "ssl-cert="+certs.cert, "ssl-key="+certs.key)
	admin := dialSQL(t, "mysql", server.DSN()+"&autocommit=1")
	at := "://lockstep:lockstep@" + server.Addr() + "/lockstep" + patient

	t.Run("autocommit", func(t *testing.T) {
		_, err := open(t, "mysql"+at).Acquire(t.Context(), "committed")
		must(t, err)
		if number(t, admin, "SELECT count(*) FROM lockstep_locks WHERE name = 'committed'") != 1 {
			t.Error("other connections do not see the grant")
		}
	})
	t.Run("pool", func(t *testing.T) {
		const connections = "SELECT variable_value FROM performance_schema.global_status WHERE variable_name = 'Connections'"
		for query, limit := range map[string]int{"": 10, "&pool=1": 1} {
			before := number(t, admin, connections)
			crowd(t, open(t, "mysql"+at+query))
			if n := number(t, admin, connections) - before; n > limit {
				t.Errorf("%q: %d connections were opened, want at most %d", query, n, limit)
			}
		}
	})
	t.Run("session pool", func(t *testing.T) { sessionPool(t, "mysql+session"+at) })
	t.Run("an application's URL", func(t *testing.T) {
		works(t, "mysql://lockstep:lockstep@tcp("+server.Addr()+")/lockstep"+patient+
			"&parseTime=true&tinyInt1IsBool=true&loc=Local&charset=gbk&autocommit=0&ssl-mode=REQUIRED")
		var socket string
		must(t, admin.QueryRow("SELECT @@socket").Scan(&socket))
		works(t, "mysql://root@/lockstep"+patient+"&tls=false&socket="+url.QueryEscape(socket))
	})
	t.Run("private CA", func(t *testing.T) {
		for _, statement := range []string{"CREATE USER certified REQUIRE X509", "GRANT ALL ON lockstep.* TO certified"} {
			_, err := admin.Exec(statement)
			must(t, err)
		}
		base := "mysql://certified@" + server.Addr() + "/lockstep" + patient
		works(t, base+certs.trust()+certs.identity()+"&ssl-mode=VERIFY_CA")
		refused(t, base+certs.trust()+"&ssl-mode=VERIFY_CA", "Access denied")
		refused(t, base+certs.trust()+certs.identity(), "not 127.0.0.1")
		refused(t, base+other.trust()+certs.identity()+"&ssl-mode=REQUIRED", "unknown authority")
		refused(t, base+certs.trust()+"&tls=false", "turns TLS off")
	})
	t.Run("unsafe server", func(t *testing.T) {
		_, err := admin.Exec("SET GLOBAL read_only = ON")
		must(t, err)
		unsafeAtOpen(t, "mysql"+at)
		unsafeAtOpen(t, "mysql+session"+at)
	})
}

// useLock opens url and acquires, renews, inspects and frees a lock there.
func useLock(t testing.TB, url string) lock.Client {
	t.Helper()
	c, err := sqltest.Open(t, url)
	sqltest.Must(t, err)
	lease, err := c.TryAcquire(t.Context(), "used")
	sqltest.Must(t, err)
	sqltest.Must(t, lease.(lock.Renewer).Renew(t.Context()))
	state, err := c.(lock.Inspector).Inspect(t.Context(), "used")
	sqltest.Must(t, err)
	sqltest.Must(t, c.(lock.Inspector).Free(t.Context(), "used", state.Holders[0]))
	return c
}

package drivers_test

import (
	"errors"
	"net"
	"strings"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"

	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

func tableURL(user string, hosts ...string) string {
	return "postgres://" + user + "@" + strings.Join(hosts, ",") + "/postgres?sslmode=disable"
}

func TestOpen_postgresTable(t *testing.T) {
	t.Parallel()
	b := sqltest.Postgres(t)
	server := b.Server.(*realserver.PostgresServer)
	sqltest.Refused(t, server.DSN()+"&schema=false", "does not exist")
	useLock(t, server.DSN())
	sqltest.Refused(t, server.DSN()+"&table=order", `"order" seems to be a reserved word`)
	sqltest.Refused(t, server.DSN()+"&table=user", `"user" seems to be a reserved word`) // valid in a SELECT

	t.Run("restricted user", func(t *testing.T) {
		url := tableURL("app", server.Addr())
		sqltest.Refused(t, url, `role "…" does not exist`)
		b.Exec(t, "CREATE USER app; GRANT SELECT ON lockstep_locks, lockstep_locks_floor TO app")
		sqltest.Refused(t, url, "permission denied for table lockstep_locks")
		b.Exec(t, "GRANT INSERT, UPDATE ON lockstep_locks TO app")
		useLock(t, url)
	})
	t.Run("pooler", func(t *testing.T) {
		pooler := realserver.PgBouncer(t, server, "default_pool_size = 1")
		holder, waiter := useLock(t, pooler.DSN()), useLock(t, pooler.DSN())
		lease, err := holder.Acquire(t.Context(), "pooled")
		sqltest.Must(t, err)
		result := sqltest.Wait(t, waiter, "pooled")
		sqltest.Must(t, lease.Release(t.Context()))
		_, err = result()
		sqltest.Must(t, err)
	})
	t.Run("silent first host", func(t *testing.T) {
		silent, err := net.Listen("tcp", "127.0.0.1:0")
		sqltest.Must(t, err)
		defer silent.Close()
		c, err := lock.Open(t.Context(), tableURL("postgres", silent.Addr().String(), server.Addr())+"&dial=8s")
		sqltest.Must(t, err)
		sqltest.Must(t, c.Close())
	})
}

func TestOpen_wrongPassword(t *testing.T) {
	url := "postgres://app:wrong@" + refuseLogins(t) + "/db?sslmode="
	_, err := sqltest.Open(t, url+"prefer")
	if e, ok := errors.AsType[*pgconn.PgError](err); !ok || !strings.Contains(err.Error(), e.Code) || strings.Contains(err.Error(), "TLS") {
		t.Errorf("Open = %v, want the server's refusal and nothing about TLS", err)
	}
	sqltest.Refused(t, url+"require", "server refused TLS")
}

// refuseLogins starts a server that offers no TLS and refuses every password.
func refuseLogins(t *testing.T) (addr string) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	sqltest.Must(t, err)
	var running sync.WaitGroup
	t.Cleanup(func() {
		_ = l.Close()
		running.Wait()
	})
	running.Go(func() {
		for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
			server := pgproto3.NewBackend(conn, conn)
			switch first, _ := server.ReceiveStartupMessage(); first.(type) {
			case *pgproto3.SSLRequest:
				_, _ = conn.Write([]byte("N"))
			case *pgproto3.StartupMessage:
				server.Send(&pgproto3.ErrorResponse{Severity: "FATAL", Code: "28P01", Message: "password authentication failed"})
				_ = server.Flush()
			}
			_ = conn.Close()
		}
	})
	return l.Addr().String()
}

func TestOpen_tableWithStandby(t *testing.T) {
	t.Parallel()
	primary := realserver.Postgres(t)
	useLock(t, primary.DSN())
	standby := primary.Standby(t)
	sqltest.Refused(t, standby.DSN(), "standby")
	c := useLock(t, tableURL("postgres", standby.Addr(), primary.Addr()))

	primary.Kill()
	result := sqltest.Wait(t, c, "x")
	db, _, err := sqltest.Dial("postgres", standby.DSN())
	sqltest.Must(t, err)
	defer db.Close()
	_, err = db.Exec("SELECT pg_promote()")
	sqltest.Must(t, err)
	_, err = result()
	sqltest.Must(t, err)
}

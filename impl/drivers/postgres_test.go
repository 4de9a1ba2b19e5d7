package drivers_test

import (
	"errors"
	"net"
	"net/url"
	"os"
	"path/filepath"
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

func TestTables_rightsAndNames(t *testing.T) {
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

func TestOpen_secretInOptions(t *testing.T) {
	at := "://app@" + refuseLogins(t) + "/db?sslmode=disable&options="
	for _, scheme := range []string{"postgres", "postgres+session"} {
		for _, options := range []string{
			`password=Zq7Kx\9Vw`, `-c PASSWORD=Zq7Kx\9Vw`, `--password Zq7Kx`, `-c a=b;pwd=Zq7Kx`, `pass\word=Zq7Kx`,
			`-capp.jwt_secret=Zq7Kx`, `sslpassword = Zq7Kx`, `token:Zq7Kx`,
		} {
			_, err := sqltest.Open(t, scheme+at+url.QueryEscape(options))
			if !errors.Is(err, lock.ErrInvalid) || !strings.Contains(err.Error(), "secret") || strings.Contains(err.Error(), "Zq7Kx") {
				t.Errorf("options=%s: Open = %v, want ErrInvalid without the secret", options, err)
			}
		}
		for _, options := range []string{"-c search_path=token -c password_encryption=md5", "endpoint=ep-secret-1"} {
			sqltest.Refused(t, scheme+at+url.QueryEscape(options), "28P01")
		}
	}
}

func TestOpen_postgresPlainTextWithTLS(t *testing.T) {
	certs := newCertificates(t, "127.0.0.1")
	base := "postgres://app@" + refuseLogins(t) + "/db?pool=1"
	const reason = "allows plain text"
	for _, mode := range []string{"disable", "allow", "prefer"} {
		for _, tls := range []string{certs.trust(), certs.identity(), "&ssl=true"} {
			sqltest.Refused(t, base+tls+"&sslmode="+mode, reason)
		}
	}
	services := filepath.Join(t.TempDir(), "services")
	must(t, os.WriteFile(services, []byte("[shop]\ndbname=shop\n"), 0o600))
	sqltest.Refused(t, base+certs.trust()+"&service=shop&servicefile="+url.QueryEscape(services), reason)
	t.Setenv("PGSSLMODE", "prefer")
	sqltest.Refused(t, base+certs.trust(), reason)
	sqltest.Refused(t, base+"&ssl=true", "refused TLS")
}

func TestOpen_postgresVerifiesServer(t *testing.T) {
	certs, misnamed := newCertificates(t, "127.0.0.1"), newCertificates(t, "127.0.0.2")
	server := refuseLogins(t)
	base := func(c certificates) string {
		return "postgres://app@" + c.listenTLS(t, "postgres", server) + "/db?pool=1" + c.identity()
	}
	const loginSent = "28P01"
	for _, ssl := range []string{"", "&ssl=true"} {
		sqltest.Refused(t, base(certs)+ssl, "name its CA with sslrootcert=")
		sqltest.Refused(t, base(certs)+ssl+certs.trust(), loginSent)
		sqltest.Refused(t, base(misnamed)+ssl+misnamed.trust(), "sslmode=verify-ca")
		sqltest.Refused(t, base(misnamed)+ssl+misnamed.trust()+"&sslmode=verify-ca", loginSent)
		sqltest.Refused(t, base(certs)+ssl+"&sslmode=require", loginSent)
	}
}

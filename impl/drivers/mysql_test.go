package drivers_test

import (
	"context"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

func TestOpen_mariadbTable(t *testing.T) {
	t.Parallel()
	b := sqltest.MariaDB(t)
	url := func(user string) string { return "mysql://" + user + "@" + b.Server.Addr() + "/lockstep?tls=false" }
	useLock(t, url("lockstep:lockstep"))
	works(t, "mysql://lockstep:lockstep@"+b.Server.Addr()+"/lockstep?ttl=5s")

	sqltest.Refused(t, url("lockstep:lockstep")+"&table=order", `"order" seems to be a reserved word`)
	sqltest.Refused(t, url("app"), "Access denied")
	b.Exec(t, "CREATE USER app")
	b.Exec(t, "GRANT SELECT ON lockstep_locks TO app")
	b.Exec(t, "GRANT SELECT ON lockstep_locks_floor TO app")
	sqltest.Refused(t, url("app"), "INSERT command denied")
	b.Exec(t, "GRANT INSERT, UPDATE ON lockstep_locks TO app")
	c := useLock(t, url("app"))

	b.Exec(t, "SET GLOBAL read_only = ON")
	sqltest.Refused(t, url("app"), "read-only")
	result := sqltest.Wait(t, c, "x")
	b.Exec(t, "SET GLOBAL read_only = OFF")
	_, err := result()
	sqltest.Must(t, err)

	b.Exec(t, "REVOKE INSERT, UPDATE ON lockstep_locks FROM app")
	var seen error
	_, err = c.TryAcquire(t.Context(), "y", lock.WithObserver(lock.ObserverFunc(func(_ context.Context, e lock.Event) { seen = e.Err })))
	for _, err := range []error{err, seen} {
		if err == nil || !strings.Contains(err.Error(), "denied to user '…'") {
			t.Errorf("error %v, want the refusal without the user", err)
		}
	}
	b.Exec(t, "GRANT INSERT, UPDATE ON lockstep_locks TO app")

	b.Exec(t, "ALTER TABLE lockstep_locks ENGINE = MyISAM")
	sqltest.Refused(t, url("app")+"&schema=false", "InnoDB")
}

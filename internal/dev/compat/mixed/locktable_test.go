package mixed

import (
	"database/sql"
	"strings"
	"testing"

	_ "github.com/lockstep-sim/lockstep/impl/drivers/mysql"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/internal/dev/compat"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// TestOpen_releasedMySQLTable restores the tables of f91c3aa4, the first release without the index by_expiry,
// and checks that a locker continues the tokens of their released lock.
func TestOpen_releasedMySQLTable(t *testing.T) {
	const key, last = "lockstep-demo", 156
	server := realserver.MySQL(t)
	db, err := sql.Open("mysql", server.DSN())
	must(t, err)
	defer db.Close()
	dump := strings.TrimSpace(string(compat.Read(t, "f91c3aa4/tables/mysql.sql")))
	for statement := range strings.SplitSeq(dump, ";\n") {
		_, err := db.ExecContext(t.Context(), statement)
		must(t, err)
	}

	locker, err := lock.Open(t.Context(), server.URL()+"/lockstep")
	must(t, err)
	defer locker.Close()
	lease, err := locker.TryAcquire(t.Context(), key)
	must(t, err)
	if token, _ := lease.Token(); token != last+1 {
		t.Errorf("%s has the token %d, want %d", key, token, last+1)
	}
	must(t, lease.Release(t.Context()))
}

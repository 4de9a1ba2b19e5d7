package survival

import (
	"database/sql"
	"fmt"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// serverPair is a primary and the server that takes over from it.
type serverPair struct {
	// at has the primary's address. If it lacks the successor's, the address moves after promote.
	at              target
	successor       string
	demote, promote func()
}

// poolSize is the most connections that a client from a URL opens to a database.
const poolSize = 10

// switchover changes the primary while clients have pools full of idle connections to the old one. A waiter
// must wait through the gap, and afterwards the first acquire, renewal or release must succeed.
func switchover(s scene) {
	p := s.pair(s.t)
	s.atOnce(func(tr *trial) {
		at, proxy := tr.proxied(p.at)
		trier, renewer, releaser := tr.victim(at, calm), tr.victim(at, calm), tr.victim(at, calm)
		renewed, released := tr.hold(renewer), tr.hold(releaser)
		patient := tr.victim(at, calm)
		must(tr.T, tr.try(patient, newName()))
		for _, c := range []lock.Client{trier, renewer, releaser} {
			tr.fillPool(c, proxy)
		}
		tr.step()

		waiter := acquire(tr.T, patient, newName())
		waiter.nth(0, lock.EventWarning, lock.EventNotAcquired, lock.EventAcquired)
		waiter.keepsWaiting(settle)
		if _, renews := renewed.lease.(lock.Renewer); !renews {
			await(tr.T, "the end of the lease", renewed.lease.Done())
		}
		tr.step()

		if len(at.Hosts) == 1 {
			proxy.moveTo(p.successor)
		}
		rival := tr.rival(at)
		if err := tr.try(trier, newName()); err != nil {
			tr.Errorf("TryAcquire: %v", err)
		}
		if lease, renews := renewed.lease.(lock.Renewer); renews {
			if err := lease.Renew(tr.Context()); err != nil {
				tr.Errorf("Renew: %v", err)
			}
			tr.excludes(renewed.lease, rival)
			if err := released.release(); err != nil {
				tr.Errorf("Release: %v", err)
			}
			must(tr.T, tr.try(rival, released.lease.Key()))
		}
		tr.excludes(waiter.granted().lease, rival)
	}, p.demote, p.promote)
}

// fillPool makes calls overlap until c has opened most of a pool.
func (tr *trial) fillPool(c lock.Locker, p *proxy) {
	must(tr.T, tr.try(c, newName())) // the first call checks the server, and others would wait for it
	want := len(p.sources()) + poolSize/2
	p.hang()
	var results []<-chan error
	for range poolSize {
		results = append(results, begin(func() error { return tr.try(c, newName()) }))
	}
	eventually(tr.T, func() error {
		if n := len(p.sources()); n < want {
			return fmt.Errorf("%d connections, want %d", n, want)
		}
		return nil
	})
	p.heal()
	for _, result := range results {
		must(tr.T, <-result)
	}
}

func redisPair(t *testing.T) serverPair {
	primary := realserver.Redis(t)
	replica := primary.Replica(t)
	return serverPair{
		at: target{Hosts: []string{primary.Addr()}}, successor: replica.Addr(),
		demote: func() { switchOver(t, primary, replica) }, promote: func() {},
	}
}

func postgresPair(t *testing.T) serverPair {
	primary := realserver.Postgres(t, "max_connections=400")
	standby := primary.Standby(t)
	old := postgres.admin(t, primary.Addr())
	next, hangUp, err := dialSQL("postgres", standby.DSN())
	must(t, err)
	t.Cleanup(hangUp)
	at := target{Hosts: []string{primary.Addr()}, User: "postgres", Password: password, Space: "postgres"}
	both := at
	both.Hosts = []string{primary.Addr(), standby.Addr()}
	return serverPair{
		at:     both,
		demote: func() { setReadOnly(t, old, at, "on") },
		promote: func() {
			catchUp(t, old, next)
			execute(t, next, "SELECT pg_promote()")
		},
	}
}

// mysqlPair copies the tables of the read-only primary, which stands in for replication.
func mysqlPair(t *testing.T, primary, successor string) serverPair {
	old, next := mariadb.admin(t, primary), mariadb.admin(t, successor)
	at := target{Hosts: []string{primary}, User: newName(), Password: password, Space: "lockstep"}
	for _, admin := range []*sql.DB{old, next} {
		execute(t, admin, "SET GLOBAL max_connections = 400")
		createMySQLUser(t, admin, at.User)
	}
	return serverPair{
		at: at, successor: successor,
		demote: func() { execute(t, old, "SET GLOBAL read_only = ON") },
		promote: func() {
			for _, table := range readRows(t, old, "SHOW TABLES") {
				name := table[0].(string)
				execute(t, next, readRows(t, old, "SHOW CREATE TABLE "+name)[0][1].(string))
				for _, row := range readRows(t, old, "SELECT * FROM "+name) {
					_, err := next.Exec("INSERT INTO "+name+" VALUES (?"+strings.Repeat(", ?", len(row)-1)+")", row...)
					must(t, err)
				}
			}
		},
	}
}

// readRows returns every value of a result as a string.
func readRows(t *testing.T, db *sql.DB, query string) (all [][]any) {
	rows, err := db.Query(query)
	must(t, err)
	defer rows.Close()
	columns, err := rows.Columns()
	must(t, err)
	for rows.Next() {
		row := make([]any, len(columns))
		for i := range row {
			row[i] = new(string)
		}
		must(t, rows.Scan(row...))
		for i, value := range row {
			row[i] = *value.(*string)
		}
		all = append(all, row)
	}
	must(t, rows.Err())
	return all
}

package survival

import (
	"database/sql"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// postgresFailover kills the primary under a holder and a waiter of each SQL lock,
// and promotes a standby that has caught up.
func postgresFailover(t *testing.T) {
	primary := realserver.Postgres(t)
	standby := primary.Standby(t)
	replica, _, err := sqltest.Dial("postgres", standby.DSN())
	must(t, err)
	closeLater(t, replica)
	// The proxy keeps the dead primary's address from passing to another test's server.
	front := newProxy(t, []string{primary.Addr()})

	var ready sync.WaitGroup
	promoted := make(chan struct{})
	g := group{t: t}
	defer g.Wait()
	defer close(promoted)
	for _, b := range postgres.backends(t, primary.Addr()) {
		ready.Add(1)
		arrive := sync.OnceFunc(ready.Done)
		g.Go(func() {
			defer arrive() // the subtest may fail early or be filtered out
			t.Run(b.name, func(t *testing.T) {
				b.failsOver(t, front.hosts(), standby.Addr(), func() { arrive(); <-promoted })
			})
		})
	}
	ready.Wait()
	catchUp(t, postgres.admin(t, primary.Addr()), replica)
	front.away()
	primary.Kill()
	time.Sleep(outage) // the clients find only a standby
	_, err = replica.Exec("SELECT pg_promote()")
	must(t, err)
}

func catchUp(t *testing.T, primary, replica *sql.DB) {
	var position string
	must(t, primary.QueryRow("SELECT pg_current_wal_flush_lsn()::text").Scan(&position))
	eventually(t, func() error {
		return replica.QueryRow("SELECT 1 WHERE pg_last_wal_replay_lsn() >= $1::pg_lsn", position).Scan(new(int))
	})
}

// failsOver checks that a lease in a table survives, and that a pinned lock passes
// to the waiter.
func (b backend) failsOver(t *testing.T, primary, standby string, failover func()) {
	w := &world{
		T: t, key: b.name,
		site:   site{b, b.connect(t, primary+","+standby, calm)},
		victim: b.connect(t, standby+","+primary, calm),
	}
	holder, waiter := w.queue()
	failover()
	if b.pinned {
		holder.noticesLossBy(time.Now().Add(checkEvery - outage))
		w.spares(holder, waiter.granted())
	} else {
		eventually(t, func() error { return holder.lease.(lock.Renewer).Renew(t.Context()) })
		w.excludes(holder)
		waiter.keepsWaiting(settle)
		must(t, holder.release())
		waiter.granted().follows(holder)
		must(t, waiter.release())
	}
	must(t, w.vacant())
}

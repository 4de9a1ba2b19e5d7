package mixed

import (
	"database/sql"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
)

func TestDeployment_upgradeBehindPgBouncer(t *testing.T) {
	sweep.Only(t)
	realserver.Slow(t)
	released := buildReleased(t)
	server := realserver.Postgres(t)
	db, err := sql.Open("pgx", server.DSN())
	must(t, err)
	defer db.Close()
	execute := func(t *testing.T, statements string) {
		_, err := db.Exec(statements)
		must(t, err)
	}
	params := "&" + settings[1:]
	direct := server.DSN() + params

	for _, mode := range []string{"session", "transaction", "statement"} {
		t.Run(mode, func(t *testing.T) {
			execute(t, "DROP SCHEMA IF EXISTS public, shop CASCADE; CREATE SCHEMA public; CREATE SCHEMA shop")
			pooler := realserver.PgBouncer(t, server, "pool_mode = "+mode, "default_pool_size = 40",
				"ignore_startup_parameters = search_path")
			pooled := pooler.DSN() + params
			t.Run("old direct, new pooled", func(t *testing.T) {
				roll(t, released.start(t, "url", direct+"&schema=shop"), current.start(t, "url", pooled+"&schema=shop"))
			})
			execute(t, "DROP SCHEMA shop CASCADE; CREATE SCHEMA shop") // a table there would refuse clients of public
			t.Run("table", func(t *testing.T) {
				subject{kind: "url", address: pooled, tokens: true}.share(t, released)
			})
			if mode != "statement" {
				t.Run("session lock", func(t *testing.T) {
					sessionLock(pooler.DSN()+"&timeout="+timeout.String()).share(t, released)
				})
			}
		})
	}
}

// schema=t means true, even if the database has a schema t. Both versions must keep locking in public.
func TestDeployment_schemaLikeAFlag(t *testing.T) {
	sweep.Only(t)
	server := realserver.Postgres(t)
	db, err := sql.Open("pgx", server.DSN())
	must(t, err)
	defer db.Close()
	_, err = db.Exec("CREATE SCHEMA t")
	must(t, err)
	url := server.DSN() + "&" + settings[1:]
	current.start(t, "url", url) // creates the table
	url += "&schema=t"
	roll(t, buildReleased(t).start(t, "url", url), current.start(t, "url", url))
}

// roll hands a lock from an old process to a new one and back.
func roll(t *testing.T, old, next *worker) {
	first, second := handOver(old, next, keyFor(t))
	third, fourth := handOver(next, old, keyFor(t))
	if first >= second || second >= third || third >= fourth {
		t.Errorf("the tokens are %d, %d, %d and %d", first, second, third, fourth)
	}
}

package plaintest

import (
	"database/sql"
	"errors"
	"testing"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/embedded/redisd"
	row "github.com/lockstep-sim/lockstep/impl/plain/internal/row-fenced"
	"github.com/lockstep-sim/lockstep/internal/dev/twins/variants"
)

func TestSetPrice_refusesAnEarlierHolder(t *testing.T) {
	server := redisd.InMemory()
	t.Cleanup(server.Close)
	client := redis.NewClient(server.Options())
	t.Cleanup(func() { client.Close() })
	db, err := sql.Open("sqlite", t.TempDir()+"/data.db")
	must(t, err)
	t.Cleanup(func() { db.Close() })
	_, err = db.Exec("CREATE TABLE data (name TEXT PRIMARY KEY, value INT, token INT); INSERT INTO data VALUES ('price', 100, 0)")
	must(t, err)

	price := row.Row{DB: db, Name: "price"}
	must(t, row.SetPrice(t.Context(), client, price))
	must(t, row.SetPrice(t.Context(), client, price))
	if err := price.Write(t.Context(), 1, 1); !errors.Is(err, row.ErrRefused) {
		t.Errorf("the first holder's late write: %v", err)
	}
	var value, token int64
	must(t, db.QueryRow("SELECT value, token FROM data").Scan(&value, &token))
	if value != 80 || token != 2 {
		t.Errorf("the row has %d with token %d", value, token)
	}
	must(t, price.Write(t.Context(), 90, 2)) // a holder may write again
}

func TestUpdate_decidesAgainAfterAConflict(t *testing.T) {
	db, err := sql.Open("sqlite", t.TempDir()+"/data.db")
	must(t, err)
	t.Cleanup(func() { db.Close() })
	_, err = db.Exec("CREATE TABLE data (name TEXT PRIMARY KEY, value INT, version INT); INSERT INTO data VALUES ('price', 100, 1)")
	must(t, err)

	price := variants.RowVersionedRow{DB: db, Name: "price"}
	must(t, price.Update(t.Context(), func(old int64) int64 {
		if old == 100 { // another holder writes between our read and our write
			must(t, price.Write(t.Context(), 120, 1))
		}
		return old - 5
	}))
	var value, version int64
	must(t, db.QueryRow("SELECT value, version FROM data").Scan(&value, &version))
	if value != 115 || version != 3 {
		t.Errorf("the row has %d at version %d", value, version)
	}
}

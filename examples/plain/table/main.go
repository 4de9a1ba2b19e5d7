// Three workers compete for the plain lock in a table. Without an address, SQLite stands in for
// PostgreSQL. On a server, it creates the schema lockstep_example.
//
//	go run ./examples/plain/table [postgres://user@localhost/app]
package main

import (
	"context"
	"database/sql"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-sim/lockstep/examples/plain/internal/example"
	"github.com/lockstep-sim/lockstep/impl/embedded/sqlite"
	"github.com/lockstep-sim/lockstep/impl/plain/intable"
)

const table = "CREATE TABLE IF NOT EXISTS locks (name text PRIMARY KEY, owner text, token bigint, expires_ms bigint)"

const schemaAndClock = `CREATE SCHEMA IF NOT EXISTS lockstep_example;
	CREATE OR REPLACE FUNCTION now_ms() RETURNS bigint RETURN floor(extract(epoch FROM clock_timestamp()) * 1000);`

func main() { example.Main("postgres://user@localhost/app", run) }

func run(address string) error {
	if address == "" {
		db, err := sqlite.Open(context.Background(), sqlite.Config{}) // it has now_ms
		if err != nil {
			return err
		}
		defer db.Close()
		return compete(db.DB, table)
	}
	config, err := pgx.ParseConfig(address)
	if err != nil {
		return err
	}
	config.RuntimeParams["search_path"] = "lockstep_example"
	db := stdlib.OpenDB(*config)
	defer db.Close()
	return compete(db, schemaAndClock+table)
}

func compete(db *sql.DB, setUp string) error {
	if _, err := db.Exec(setUp); err != nil {
		return err
	}
	lock := intable.Lock{DB: db, Key: example.Key, TTL: 30 * time.Second, Wait: time.Minute, Poll: 50 * time.Millisecond}
	return example.Compete(lock.Do)
}

package realdb

import (
	"cmp"
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"maps"
	"math"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// postgres uses a database as scratch space, and not a schema, because advisory locks belong to a database.
var postgres = dialect{
	store: "postgres", product: "PostgreSQL", dialer: postgresDialer,

	introduce:   "SELECT quote_ident(current_user), version(), set_config('application_name', '%s', false)",
	grantee:     func(user string) string { return user },
	grantCreate: "ALTER ROLE %s CREATEDB",
	grantWaits:  "GRANT EXECUTE ON FUNCTION pg_blocking_pids, pg_stat_get_activity TO %s",
	leftovers: `SELECT datname FROM pg_database WHERE datname ~ '^` + scratchPrefix + `[a-z0-9]{10}_[0-9]+$' AND NOT EXISTS (
		SELECT FROM pg_stat_activity WHERE application_name = regexp_replace(pg_database.datname, '_[0-9]+$', '')) ORDER BY 1`,
	create: "CREATE DATABASE %s TEMPLATE template0",
	drop:   "DROP DATABASE IF EXISTS %s", // it stops autovacuum itself; WITH (FORCE) would need the right to do so
	kills:  "SELECT 'SELECT pg_terminate_backend(' || pid || ')' FROM pg_stat_activity WHERE datname = '%s'",
	// A scratch database gets the collation of template0.
	settings: `SELECT name, setting FROM pg_settings WHERE context = 'user' AND name <> 'application_name'
		UNION SELECT '', to_jsonb(d)::text FROM pg_database d WHERE datname = 'template0'
		UNION SELECT 'user', to_jsonb(r)::text FROM pg_roles r WHERE rolname = current_user ORDER BY 1`,
	levelSetting: "default_transaction_isolation",
	recorders:    2,

	identify: "SELECT pg_backend_pid(), current_database()",
	observe:  []string{"SET row_security = off"}, // a query then fails if a policy would hide rows from it
	wipe: []string{`DO $$ DECLARE s name; BEGIN
		FOR s IN SELECT nspname FROM pg_namespace WHERE nspname !~ '^pg_|^information_schema$' LOOP
			EXECUTE format('DROP SCHEMA %I CASCADE', s);
		END LOOP; CREATE SCHEMA public; END $$`},
	columns: `SELECT relname, c.oid::regclass::text, quote_ident(attname), (attnum = ANY (indkey))::int FROM pg_class c
		JOIN pg_attribute ON attrelid = c.oid AND attnum > 0 AND NOT attisdropped
		LEFT JOIN pg_index ON indrelid = c.oid AND indisprimary
		WHERE c.oid >= 16384 AND relkind IN ('r', 'p') AND NOT relispartition AND relpersistence <> 't' ORDER BY 1, 2, attnum`,

	begin:  "SET default_transaction_isolation = '%s'",
	level:  "read committed",
	reset:  []string{"ROLLBACK", "DISCARD ALL"},
	cancel: "SELECT pg_cancel_backend(%d)",
	waits: func(ctx context.Context, l *link, ids []int64) (map[int64]block, error) {
		return blocks(l.run(ctx, `SELECT pid, unnest(pg_blocking_pids(pid)), wait_event
			FROM pg_stat_get_activity(NULL) WHERE wait_event_type = 'Lock' AND pid IN (`+list(ids)+`)`))
	},
}

// heldAgainst selects the waiters, each with the sessions that hold a conflicting lock. Unlike pg_blocking_pids, it leaves
// out those that are only ahead in the queue. The sum of two modes reproduces the manual's table of conflicts.
const heldAgainst = `WITH l AS (SELECT pid, granted,
	(locktype, database, relation, page, tuple, virtualxid, transactionid, classid, objid, objsubid)::text target,
	array_position('{AccessShareLock, RowShareLock, RowExclusiveLock, ShareUpdateExclusiveLock, ShareLock,
		ShareRowExclusiveLock, ExclusiveLock, AccessExclusiveLock}', mode) n FROM pg_locks)
	SELECT w.pid, h.pid, '' FROM l w JOIN l h USING (target) WHERE NOT w.granted AND h.granted AND w.pid <> h.pid
	AND (w.n + h.n > 8 OR w.n + h.n = 8 AND least(w.n, h.n) > 2) AND (w.n, h.n) <> (5, 5)`

// ignorable matches the parameters of libpq that the driver does not implement, and that change neither SQL nor security.
var ignorable = regexp.MustCompile(`^((fallback_)?application_name|client_encoding|keepalives(_idle|_interval|_count)?|` +
	`tcp_user_timeout|sslcompression|load_balance_hosts)=|^gssencmode=(disable|prefer)$`)

func postgresDialer(a lock.Address, rawURL string) (dialer, error) {
	_, params, _ := strings.Cut(rawURL, "?")
	escaped := url.URL{Scheme: "postgres", User: a.User, Host: a.Hosts[0], Path: a.Path, RawQuery: params} // pgconn cuts at the first @
	base, err := pgconn.ParseConfig(escaped.String())
	if err != nil { // it would quote the URL
		return nil, errors.New("PostgreSQL's driver refuses one of the URL's parameters, or a PG variable of the environment")
	}
	if base.Database == "" {
		base.Database = "postgres"
	}
	for _, name := range slices.Sorted(maps.Keys(base.RuntimeParams)) { // the driver takes all that it does not know for settings
		switch {
		case name == "options":
			return nil, errors.New("lockstep does not pass on options= in the URL, or PGOPTIONS: write SET as a client's step")
		case name != "timezone" && !ignorable.MatchString(name+"="+base.RuntimeParams[name]):
			const unknown = "the URL has the unknown or unsupported parameter %s: remove it, and any other that is meant for an ORM or a pool"
			return nil, a.Redact(fmt.Errorf(unknown, sqltext.Printable(name)))
		case name != "timezone": // from PGTZ
			delete(base.RuntimeParams, name)
		}
	}
	maps.Copy(base.RuntimeParams, map[string]string{ // the server's own timers would run in real time
		"application_name": "lockstep", "client_encoding": "UTF8", "synchronous_commit": "off", "client_min_messages": "error",
		"lock_timeout": "0", "statement_timeout": "0", "idle_in_transaction_session_timeout": "0",
	})
	return func(ctx context.Context, database string, _ bool) (conn, error) {
		cfg := base.Copy()
		if database != "" {
			cfg.Database = database
		}
		c, err := pgconn.ConnectConfig(ctx, cfg)
		return postgresConn{c}, err
	}, nil
}

// The numbers of PostgreSQL's types, from pg_type.dat.
const (
	boolType, int8Type, int2Type, int4Type = 16, 20, 21, 23
	float4Type, float8Type, numericType    = 700, 701, 1700
)

type postgresConn struct{ *pgconn.PgConn }

func (c postgresConn) close() {
	ctx, cancel := context.WithTimeout(context.Background(), dialLimit)
	defer cancel()
	_ = c.Close(ctx) // the socket is closed in any case
}

// do uses the extended protocol, which takes only one statement. Outside a transaction, the server commits when
// it receives Sync.
func (c postgresConn) do(ctx context.Context, st simsql.Statement, p part) simsql.Answer {
	if p != onlyCommit {
		c.queue(st)
	}
	if p == beforeCommit {
		c.Frontend().Send(&pgproto3.Flush{})
	} else {
		c.Frontend().Send(&pgproto3.Sync{})
	}
	a := simsql.Answer{Affected: simsql.NoCount}
	var fields []pgproto3.FieldDescription
	err := cmp.Or(ctx.Err(), c.Frontend().Flush())
	for err == nil {
		var message pgproto3.BackendMessage
		message, err = c.ReceiveMessage(ctx)
		switch m := message.(type) {
		case *pgproto3.RowDescription:
			fields, a.Query = slices.Clone(m.Fields), len(m.Fields) > 0
			a.Columns = slicex.Map(fields, func(f pgproto3.FieldDescription) string { return string(f.Name) })
		case *pgproto3.DataRow:
			if len(a.Rows) <= sqltext.MaxRows {
				a.Rows = append(a.Rows, postgresRow(m.Values, fields))
			}
		case *pgproto3.CommandComplete:
			switch tag := pgconn.NewCommandTag(string(m.CommandTag)); {
			case tag.String() == "ROLLBACK" && strings.HasPrefix(sqltext.Outline(st.Text), "COMMIT"):
				a.Err = simsql.ErrRolledBack
			case tag.Insert(), tag.Update(), tag.Delete(), strings.HasPrefix(tag.String(), "MERGE"):
				a.Affected = tag.RowsAffected()
			}
			if p == beforeCommit {
				return a
			}
		case *pgproto3.ErrorResponse:
			a = simsql.Answer{Err: pgconn.ErrorResponseToPgError(m)}
			if p == beforeCommit { // the server ignores everything up to the next Sync
				c.Frontend().Send(&pgproto3.Sync{})
				err = c.Frontend().Flush()
			}
		case *pgproto3.ReadyForQuery:
			return a
		}
	}
	c.close() // the rest of this answer must not be taken for the next
	return simsql.Answer{Err: err}
}

// queue adds a statement to the messages that are sent next. Each argument gets the type that it would have as a literal.
func (c postgresConn) queue(st simsql.Statement) {
	values, types := make([][]byte, len(st.Args)), make([]uint32, len(st.Args))
	for i, arg := range st.Args {
		switch v := arg.(type) {
		case nil:
			continue
		case int64:
			types[i] = int4Type
			if v < math.MinInt32 || v > math.MaxInt32 {
				types[i] = int8Type
			}
		case simsql.Decimal:
			types[i] = numericType
		}
		values[i] = fmt.Append([]byte{}, arg)
	}
	text := sqltext.Replace(st.Text, true, func(n int) string { return "$" + strconv.Itoa(n+1) })
	c.Frontend().Send(&pgproto3.Parse{Query: text, ParameterOIDs: types})
	c.Frontend().Send(&pgproto3.Bind{Parameters: values})
	c.Frontend().Send(&pgproto3.Describe{ObjectType: 'P'})
	c.Frontend().Send(&pgproto3.Execute{})
}

func postgresRow(values [][]byte, fields []pgproto3.FieldDescription) []driver.Value {
	row := make([]driver.Value, len(values))
	for i, value := range values {
		row[i] = postgresValue(value, fields[i].DataTypeOID)
	}
	return row
}

func postgresValue(text []byte, typ uint32) driver.Value {
	switch {
	case text == nil:
		return nil
	case typ == boolType:
		return text[0] == 't'
	case slices.Contains([]uint32{int2Type, int4Type, int8Type, float4Type, float8Type, numericType}, typ):
		return simsql.Number(string(text))
	}
	return string(text)
}

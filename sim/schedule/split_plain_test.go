package schedule

import (
	"context"
	"database/sql"
	"strings"
	"sync"
	"testing"
	"time"

	_ "github.com/go-sql-driver/mysql"

	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/sim/inspect"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// The tests in this file replay a win on two connections of database/sql, which share no code with package realdb.

func TestOnServer_plainWins_postgres(t *testing.T) {
	const claim = "j = UPDATE t SET n = 2 WHERE id = (SELECT id FROM t WHERE n = 1 LIMIT 1) RETURNING id; " +
		"if j IS NOT NULL INSERT INTO done VALUES ($i)"
	const empty = "sql CREATE FUNCTION empty() RETURNS boolean LANGUAGE sql AS $$ SELECT count(*) = 0 FROM done $$"
	pg := realserver.Postgres(t, "fsync=off")
	ctx, _ := connect(t, pg.DSN())
	for name, text := range map[string]string{
		"one update": oneDefault,
		"subquery":   withFix("postgres", claim),
		"check":      withFix("postgres", "INSERT INTO done VALUES ($i)", empty, "sql ALTER TABLE done ADD CHECK (empty())"),
		"view": withFix("postgres", "x = UPDATE free SET n = 5 WHERE id = $i; if x = 1 INSERT INTO done VALUES ($i)",
			"sql CREATE VIEW free AS SELECT * FROM t WHERE NOT EXISTS (SELECT FROM t WHERE n = 5)"),
	} {
		t.Run(name, func(t *testing.T) {
			p := plainServer{t, openPlain(t, "pgx", pg.DSN()), "SELECT count(*) FROM pg_locks WHERE NOT granted"}
			p.exec("DROP SCHEMA public CASCADE", "CREATE SCHEMA public")
			p.replayWin(ctx, text)
		})
	}
}

func TestOnServer_plainWins_mySQL(t *testing.T) {
	const matched = "param row-count=matched isolation=read-committed"
	my := realserver.MySQL(t, "transaction-isolation=READ-COMMITTED")
	ctx, _ := connect(t, my.URL())
	for name, text := range map[string]string{
		"if absent":    withFix("mysql", "INSERT INTO done SELECT $i FROM DUAL WHERE NOT EXISTS (SELECT 1 FROM done)", matched),
		"matched rows": withFix("mysql", setAndCount, matched),
		"upsert":       withFix("mysql", "x = INSERT INTO t VALUES (4, 0) ON DUPLICATE KEY UPDATE n = 0; if x = 1 INSERT INTO done VALUES ($i)", matched),
	} {
		t.Run(name, func(t *testing.T) {
			p := plainServer{t, openPlain(t, "mysql", my.DSN()+"&clientFoundRows=true"), "SELECT count(*) FROM performance_schema.data_lock_waits"}
			p.exec("DROP TABLE IF EXISTS t, done")
			p.replayWin(ctx, text)
		})
	}
}

type plainServer struct {
	*testing.T
	pool    *sql.DB
	waiters string // counts the statements that wait
}

func openPlain(t *testing.T, driver, dsn string) *sql.DB {
	pool, err := sql.Open(driver, dsn)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = pool.Close() })
	return pool
}

func (p plainServer) exec(statements ...string) {
	for _, text := range statements {
		if _, err := p.pool.Exec(text); err != nil {
			p.Fatal(text, err)
		}
	}
}

func (p plainServer) number(query string) (n int) {
	if err := p.pool.QueryRow(query).Scan(&n); err != nil {
		p.Fatal(query, err)
	}
	return n
}

// replayWin sends the statements of the variant "fix" in the order of its win, and requires the same counts and a
// broken rule. A plain client cannot pause an automatic commit, so it sends the BEGIN and the COMMIT that the server implies.
func (p plainServer) replayWin(ctx context.Context, text string) {
	sc := parse(p, text)
	s, err := Solver{}.Solve(ctx, sc)
	if err != nil {
		p.Fatal(err)
	}
	fix := fixOf(s)
	win, err := fix.Board.Win(ctx, fix.Win)
	if err != nil {
		p.Fatal(err)
	}
	for _, line := range sc.SchemaOf("fix") {
		p.exec(line.Statement.Text)
	}
	conns, answered := map[string]*sql.Conn{}, map[string]chan struct{}{}
	var clients sync.WaitGroup
	run, damage := win.Damage()
	for sent := range inspect.Between(run, 1, damage) {
		client := sent.Actor
		if sent.Kind != trace.KindSend {
			continue
		}
		if conns[client] == nil {
			if conns[client], err = p.pool.Conn(ctx); err != nil {
				p.Fatal(err)
			}
			defer conns[client].Close()
		} else {
			<-answered[client]
		}
		conn, done := conns[client], make(chan struct{})
		answered[client] = done
		clients.Go(func() {
			defer close(done)
			p.send(conn, inspect.Stage(run, sent, trace.KindExec))
		})
		p.await(done, sent.Request().HeldFor != "")
	}
	clients.Wait()
	if value := p.number(sc.Rules[0].Query.Text); value != 2 {
		p.Errorf("the rule's value is %d", value)
	}
}

func (p plainServer) send(conn *sql.Conn, exec *trace.Event) {
	statements := []string{strings.Replace(exec.Text, simsql.AutocommitCommand, "COMMIT", 1)}
	if exec.Answer().Held {
		statements = []string{"BEGIN", exec.Text}
	}
	for _, text := range statements {
		result, err := conn.ExecContext(p.Context(), text)
		if err != nil {
			p.Error(text, err)
			return
		}
		if n, _ := result.RowsAffected(); text == exec.Text && exec.Answer().Rows && int(n) != exec.Answer().Count {
			p.Errorf("%s counts %d rows, but %d in the win", text, n, exec.Answer().Count)
		}
	}
}

// await returns once a statement has its answer or, if it has waited in the win, once the server shows that wait.
func (p plainServer) await(done <-chan struct{}, waits bool) {
	poll, limit := time.NewTicker(2*time.Millisecond), time.After(time.Minute)
	defer poll.Stop()
	for !waits || p.number(p.waiters) == 0 {
		select {
		case <-done:
			if waits {
				p.Error("a statement has waited only in the win")
			}
			return
		case <-limit:
			p.Fatal("a statement waits only on the plain connection")
		case <-poll.C:
		}
	}
}

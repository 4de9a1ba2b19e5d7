package schedule

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	_ "github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/realdb"
)

// jobs is a file whose variant "fix" has some steps. The built-in database refuses its foreign key.
func jobs(store, fix string) string {
	return `store ` + store + `
sql CREATE TABLE jobs (id INT PRIMARY KEY, taken INT, token VARCHAR(40), changed TIMESTAMP(6) NULL)
sql CREATE TABLE runs (job INT, FOREIGN KEY (job) REFERENCES jobs (id))
sql INSERT INTO jobs VALUES (1, 0, NULL, NULL)
rule once <= 1: SELECT count(*) FROM runs
variant bug
variant fix
client W[2] every 1s when variant=bug: n = SELECT count(*) FROM runs; if n = 0 INSERT INTO runs VALUES (1)
client W[2] every 1s when variant=fix: ` + fix + `
puzzle goal once
puzzle moves: order
`
}

const claim = "n = UPDATE jobs SET taken = 1 WHERE taken = 0; if n = 1 INSERT INTO runs VALUES (1)"

func TestOnServer_postgres(t *testing.T) {
	pg := realserver.Postgres(t, "fsync=off")
	ctx, server := connect(t, pg.DSN())
	testVerdictsOn(ctx, t, "postgres", "gen_random_uuid()", "now()", "random()")
	t.Run("computed name of a timeout", func(t *testing.T) {
		s, err := Solver{}.Solve(ctx, parse(t, strings.Replace(jobs("postgres", "SELECT set_config('lock' || '_' || 'timeout', '5s', false); "+
			"SELECT pg_advisory_lock(1) or-continue; n = SELECT count(*) FROM runs; if n = 0 INSERT INTO runs VALUES (1)"),
			"moves: order", "moves: freeze", 1)))
		if err != nil || s.Variants[1].Win == "" {
			t.Error(s, err)
		}
	})
	t.Run("custom setting of an earlier run", func(t *testing.T) {
		s, err := Solver{}.Solve(ctx, parse(t, jobs("postgres", "n = UPDATE jobs SET taken = 1 WHERE taken = 0; "+
			"if n = 1 SET app.tenant = '1'; INSERT INTO runs SELECT 1 FROM generate_series(1, 2) "+
			"WHERE $i = 1 AND current_setting('app.tenant', true) IS NULL")))
		if err != nil || s.Variants[1].Win == "" {
			t.Error(s, err)
		}
	})
	t.Run("the present as a text", func(t *testing.T) {
		_, err := Solver{}.Solve(ctx, parse(t, jobs("postgres", "SELECT 1 WHERE '2001-01-01' < 'now'::timestamp; "+claim)))
		if err == nil || !strings.Contains(err.Error(), "compares times") {
			t.Error(err)
		}
	})
	t.Run("names the obstacle", func(t *testing.T) { testObstacle(ctx, t) })
	t.Run("falls back", func(t *testing.T) { testFallBack(ctx, t) })
	t.Run("cache", func(t *testing.T) { testCacheOn(ctx, t, pg.DSN()) })
	t.Run("keeps the server", func(t *testing.T) {
		s, err := Solver{}.Solve(ctx, parse(t, jobs("postgres", claim)))
		if err != nil || !strings.Contains(s.LeftOut.En, "ran on "+server.Product()) || !strings.HasPrefix(server.Product(), "PostgreSQL 1") {
			t.Fatal(s, err)
		}
		if _, err := s.Variants[0].Board.Win(t.Context(), "baba"); err != nil {
			t.Errorf("in a context without the server: %v", err)
		}
	})
	t.Run("dead server", func(t *testing.T) {
		dying, err := realdb.Connect(t.Context(), pg.DSN())
		if err != nil {
			t.Fatal(err)
		}
		solver := Solver{Progress: func(string, int) { _ = dying.Close() }}
		// The built-in database can run this file, but must not stand in for a server that has failed.
		if _, err := solver.Solve(realdb.With(t.Context(), dying), parse(t, coupon)); !errors.Is(err, realdb.ErrServer) {
			t.Errorf("got %v", err)
		}
	})
}

func TestOnServer_mySQL(t *testing.T) { testOnMySQL(t, realserver.MySQL(t).URL()) }

func TestOnServer_mariaDB(t *testing.T) { testOnMySQL(t, realserver.MariaDB(t).URL()) }

func testOnMySQL(t *testing.T, url string) {
	ctx, _ := connect(t, url)
	testVerdictsOn(ctx, t, "mysql", "UUID()", "NOW(6)", "RAND()")
	testSharedVerdicts(ctx, t, "mysql")
	t.Run("one second", func(t *testing.T) {
		_, err := Solver{}.Solve(ctx, parse(t, jobs("mysql", "n = UPDATE jobs SET changed = NOW(); if n = 1 INSERT INTO runs VALUES (1)")))
		if err == nil || OtherSearchMayPass(ctx, err) || !strings.Contains(err.Error(), "only while NOW() stays within one second") {
			t.Errorf("got %v", err)
		}
	})
	t.Run("locked table", func(t *testing.T) {
		s, err := Solver{}.Solve(ctx, parse(t, jobs("mysql", "LOCK TABLES jobs WRITE, runs WRITE; "+claim+"; UNLOCK TABLES")))
		if err != nil || s.Variants[1].Win != "" {
			t.Error(s, err)
		}
		for _, end := range []string{"", "; fail", "; if n = 0 UNLOCK TABLES", "; if n = 0 exit"} {
			_, err = Solver{}.Solve(ctx, parse(t, jobs("mysql", "LOCK TABLES runs WRITE; n = INSERT INTO runs VALUES (1), (1)"+end)))
			if err == nil || !strings.Contains(err.Error(), "end with UNLOCK TABLES") {
				t.Errorf("with %q in place of an unlock: %v", end, err)
			}
		}
	})
}

// testVerdictsOn takes the server's functions for a UUID, the time and a random number.
func testVerdictsOn(ctx context.Context, t *testing.T, store, uuid, now, random string) {
	const run = "; if n = 1 INSERT INTO runs VALUES (1)"
	const holds = "fix false ."
	const ifAbsent = "INSERT INTO runs SELECT id FROM jobs WHERE NOT EXISTS (SELECT 1 FROM runs)"
	t.Run("date in a key", func(t *testing.T) {
		file := jobs(store, "n = INSERT INTO days VALUES (CURRENT_DATE)"+run) + "sql CREATE TABLE days (day DATE PRIMARY KEY)"
		if _, err := (Solver{}).Solve(ctx, parse(t, file)); err == nil || !strings.Contains(err.Error(), "has one in a key") {
			t.Error(err)
		}
	})
	t.Run("unused tables", func(t *testing.T) {
		file := jobs(store, claim) + "sql CREATE TABLE notes (job INT, FOREIGN KEY (job) REFERENCES jobs (id))\n" +
			"sql CREATE INDEX by_job ON notes (job)"
		s, err := Solver{}.Solve(ctx, parse(t, file))
		if err != nil || s.Variants[0].Win != "abab" || s.Variants[1].Win != "" {
			t.Error(s, err)
		}
	})
	stamp := "UPDATE jobs SET changed = " + now + "; "
	for name, c := range map[string]struct{ fix, want string }{
		"claim":       {claim, holds},
		"stored time": {"n = UPDATE jobs SET changed = " + now + " WHERE changed IS NULL" + run, holds},
		"token sent back": { // only the real value finds the row
			"UPDATE jobs SET token = " + uuid + "; mine = SELECT token FROM jobs; n = SELECT count(*) FROM jobs WHERE token = $mine" + run,
			"fix true",
		},
		"lease": {
			"n = UPDATE jobs SET changed = " + now + " + INTERVAL '10' SECOND WHERE changed IS NULL OR changed < " + now + run,
			"could wrongly seem to keep once, because it compares times",
		},
		"stored times compared": {
			stamp + "SELECT count(*) FROM jobs a, jobs b WHERE a.changed > b.changed + INTERVAL '1' SECOND; " + claim, "compares times",
		},
		"read time compared": {stamp + "at = SELECT changed FROM jobs; SELECT 1 WHERE '2001-01-01' < $at; " + claim, "compares times"},
		"read times compared by the client": {
			stamp + "a = SELECT changed FROM jobs; b = SELECT changed FROM jobs; if a != $b stop; " + claim, "compares times",
		},
		"race within a statement":    {ifAbsent, map[string]string{"postgres": "fix false abab", "mysql": holds}[store]},
		"that race in a transaction": {"BEGIN; " + ifAbsent + "; COMMIT", map[string]string{"postgres": "fix false aabbab", "mysql": holds}[store]},
		"missing COMMIT":             {"BEGIN; " + claim, "never commits a change"},
		"write never runs":           {"n = UPDATE jobs SET taken = 1 WHERE taken = 7" + run, "never commits a change"},
		"only a deletion":            {"DELETE FROM jobs", holds},
		"long text":                  {"UPDATE jobs SET token = repeat('x', 41); " + claim, "the database answers"},
		"large number":               {"UPDATE jobs SET taken = 9876543210; " + claim, "the database answers"},
		"impossible date":            {"UPDATE jobs SET changed = '2030-02-30'; " + claim, "the database answers"},
		"missing column":             {"INSERT INTO jobs (taken) VALUES (0); " + claim, "the database answers"},
		"NULL":                       {"INSERT INTO jobs (id) VALUES (NULL); " + claim, "the database answers"},
		"NULL variable":              {claim + "; free = SELECT id FROM jobs WHERE taken = 0; INSERT INTO jobs (id) VALUES ($free)", holds},
		"wrong type":                 {"n = SELECT count(*) FROM runs; if n = 1 INSERT INTO runs VALUES ('abc'); " + claim, "the database answers"},
		"too few columns":            {"a, b = SELECT job FROM runs WHERE job = 7; " + claim, "nothing sets b"},
		"placeholder":                {"SELECT 1 FROM jobs WHERE id IN (?); " + claim, "in place of ?"},
		"random number":              {"SELECT 1 FROM jobs WHERE " + random + " < 0; " + claim, "gives another result each time"},
		"unrepeatable":               {"UPDATE jobs SET token = md5(CONCAT(" + uuid + ")); " + claim, "do not always give the same result: the tables differ"},
	} {
		t.Run(name, func(t *testing.T) {
			s, err := Solver{}.Solve(ctx, parse(t, jobs(store, c.fix)))
			got := fmt.Sprint(err)
			if err == nil {
				got = strings.Join(wins(s), ", ") + "."
				if !strings.Contains(got, "bug false abab") || s.NotOnServer != nil {
					t.Errorf("got %s; %v", got, s.NotOnServer)
				}
			}
			if !strings.Contains(got, c.want) {
				t.Errorf("got %s, want %s", got, c.want)
			}
		})
	}
}

func testObstacle(ctx context.Context, t *testing.T) {
	sc := parse(t, jobs("postgres", "SELECT md5('a'); "+claim))
	boards, err := ownBoards(sc)
	if err != nil {
		t.Fatal(err)
	}
	s := solving{sc: sc, tape: realdb.NewTape(realdb.From(ctx))}
	for _, b := range slices.Backward(boards) {
		if _, _, err := s.asWritten(ctx, b); err != nil {
			t.Fatal(err)
		}
		refused := cannotRun(ctx, sc, b, errTooLarge).Error()
		if strings.Contains(refused, "because of") != (b.Variant == "fix") || b.Variant == "fix" && !strings.Contains(refused, `"md5"`) {
			t.Errorf("variant %s: %s", b.Variant, refused)
		}
	}
}

// A server does not say which rows a statement locks, so it cannot show that these two never deadlock.
func testFallBack(ctx context.Context, t *testing.T) {
	const text = `store postgres
sql CREATE TABLE t (id INT PRIMARY KEY, n INT)
sql INSERT INTO t VALUES (1, 0), (2, 0), (3, 0), (4, 0)
variant bug
variant apart
client A when variant=bug: BEGIN; UPDATE t SET n = 1 WHERE id = 1; UPDATE t SET n = 1 WHERE id = 2; COMMIT
client B when variant=bug: at 1s BEGIN; UPDATE t SET n = 2 WHERE id = 2; UPDATE t SET n = 2 WHERE id = 1; COMMIT
client A when variant=apart: UPDATE t SET n = 1 WHERE id IN (1, 2)
client B when variant=apart: UPDATE t SET n = 2 WHERE id IN (3, 4)
puzzle goal no-conflict-error
puzzle moves: order
`
	s, err := Solver{}.Solve(ctx, parse(t, text))
	if err != nil {
		t.Fatal(err)
	}
	if why := fmt.Sprint(s.NotOnServer); !strings.Contains(why, "ran on the built-in database") || !strings.Contains(why, "one by one") ||
		!s.Server.IsZero() || s.Variants[1].Win != "" {
		t.Errorf("%q, on %q: %s", wins(s), s.Server.En, why)
	}

	onServer := solving{sc: parse(t, text), tape: realdb.NewTape(realdb.From(ctx)), broken: map[string]bool{}}
	if err := onServer.attack(ctx, s.Variants[0].Board); err != nil || !onServer.broken["bug"] {
		t.Errorf("the server's win is ignored: %v", err)
	}
}

func testCacheOn(ctx context.Context, t *testing.T, url string) {
	searched := false
	solver := Solver{Cache: t.TempDir(), Progress: func(string, int) { searched = true }}
	text := strings.Replace(jobs("postgres", claim), ", FOREIGN KEY (job) REFERENCES jobs (id)", "", 1)
	inTokyo, _ := connect(t, url+"&timezone=Asia/Tokyo")
	again, _ := connect(t, url)
	admin, err := sql.Open("pgx", url)
	if err != nil {
		t.Fatal(err)
	}
	defer admin.Close()
	if _, err := admin.Exec("CREATE USER modest PASSWORD 'sesame' CREATEDB"); err != nil {
		t.Fatal(err)
	}
	asModest, _ := connect(t, regexp.MustCompile(`//.*@`).ReplaceAllString(url, "//modest:sesame@"))
	var got []bool
	for _, ctx := range []context.Context{ctx, again, t.Context(), again, inTokyo, asModest} {
		searched = false
		if _, err := solver.Solve(ctx, parse(t, text)); err != nil {
			t.Fatal(err)
		}
		got = append(got, searched)
	}
	if want := []bool{true, false, true, false, true, true}; !slices.Equal(got, want) {
		t.Errorf("the searches are %v, want %v", got, want)
	}
}

func TestSolve_offersAServerFirst(t *testing.T) {
	for name, text := range map[string]string{
		"before the run": jobs("postgres", claim),
		"in some order": `store postgres
sql CREATE TABLE t (n INT)
rule once <= 1: SELECT count(*) FROM t WHERE n = 9
client W[2] every 1s: INSERT INTO t VALUES ($i); x = SELECT n FROM t; DELETE FROM t
puzzle goal once
puzzle moves: order`,
	} {
		_, err := Solver{}.Solve(t.Context(), parse(t, text))
		lines, _ := errors.AsType[script.Errors](err)
		if len(lines) != 1 || !strings.HasPrefix(lines[0].Msg, "to run your SQL unchanged, add --database postgres://") {
			t.Errorf("%s: %v", name, err)
		}
	}
}

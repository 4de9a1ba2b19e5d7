package rowstore_test

import (
	"cmp"
	"errors"
	goflag "flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-sql-driver/mysql"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/realdb"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/rowstore"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

var (
	scripts    = goflag.Int("scripts", 200, "random scripts for each server")
	scriptSeed = goflag.Uint64("scripts.seed", 1, "their seed")
)

func TestExact_likePostgres(t *testing.T) {
	t.Parallel()
	compareScripts(t, pg, realserver.Postgres(t).DSN())
}

func TestExact_likeMySQL(t *testing.T) {
	t.Parallel()
	compareScripts(t, innodb, realserver.MySQL(t).URL())
}

// move is a statement of a session. One without a session lets a minute pass.
type move struct {
	session   string
	statement simsql.Statement
}

// script is a schema with moves, and what the model has made of each.
type script struct {
	level   string
	matched bool // see [rowstore.Config.Matched]
	schema  []string
	moves   []move
	results []string
	refusal error
}

// player runs moves on the model or on a real server.
type player struct {
	model // for its clock, sessions and answers
	db    simsql.Database
	timed bool // the last column of t is at
	err   error
	held  []string // the sessions whose next statement has to be COMMIT
}

func (p *player) prepare(schema []string) {
	p.sessions, p.timed = map[string]simsql.Session{}, strings.Contains(schema[0], ", at ")
	for _, text := range schema {
		p.err = cmp.Or(p.err, p.db.Prepare(simsql.Statement{Text: text, Line: 1}))
	}
}

// play makes a move, leaves time to find a deadlock, and returns the answers and who waits.
func (p *player) play(m move) string {
	if p.sessions[m.session] == nil && m.session != "" && p.err == nil {
		p.sessions[m.session], p.err = p.db.Open()
	}
	switch {
	case p.err != nil:
		return ""
	case m.session == "":
		p.advance(time.Minute)
	case m.statement.Text == hangUp:
		p.sessions[m.session].Close()
	default:
		p.waiting = append(p.waiting, m.session)
		p.held = slices.DeleteFunc(p.held, func(n string) bool { return n == m.session })
		p.sessions[m.session].Do(m.statement, func(a simsql.Answer) {
			if a.Autocommit == simsql.Held {
				p.held, p.answers = append(p.held, m.session), append(p.answers, m.session+" is held")
			}
			p.waiting = slices.DeleteFunc(p.waiting, func(n string) bool { return n == m.session })
			p.answers = append(p.answers, m.session+": "+p.describe(m.statement, a))
		})
	}
	now := p.state()
	p.advance(1100 * time.Millisecond)
	return now + " / " + p.state()
}

func (p *player) describe(s simsql.Statement, a simsql.Answer) string {
	if e, ok := errors.AsType[*pgconn.PgError](a.Err); ok {
		return "error " + e.Code
	}
	if e, ok := errors.AsType[*mysql.MySQLError](a.Err); ok {
		return fmt.Sprint("error ", e.Number)
	}
	p.err = cmp.Or(p.err, a.Err)
	if !a.Query {
		return fmt.Sprint(a.Affected, " rows")
	}
	rows := slicex.Map(a.Rows, simsql.Tuple)
	if !strings.Contains(s.Text, "ORDER BY") {
		slices.Sort(rows)
	}
	return "[" + strings.Join(rows, "; ") + "]"
}

// committed returns all rows. It leaves out the column at, which only a server shows.
func (p *player) committed() string {
	rows, err := p.db.Rows()
	p.err = cmp.Or(p.err, err)
	show := func(r simsql.Row) string {
		if p.timed && r.Table == "t" && r.Columns == nil {
			r.Values = r.Values[:len(r.Values)-1]
		}
		return fmt.Sprintf("%s#%s=%s", r.Table, simsql.Tuple(r.Key), simsql.Tuple(r.Values))
	}
	return fmt.Sprint(slices.Sorted(slices.Values(slicex.Map(rows, show))))
}

// newScript draws the nth script, in an order that the model's waits allow. A third of the scripts hold back the
// commits of their writes outside transactions, and a fifth count matched rows.
func newScript(kind dialect.Kind, n int) *script {
	g := &generator{Rand: rand.New(rand.NewPCG(*scriptSeed, uint64(n))), mysql: kind == innodb, money: hasMoney(n)}
	s := &script{level: []string{"read-committed", "repeatable-read"}[n%2], schema: g.schema()}
	s.matched = kind == innodb && n%5 == 0
	todo := map[string][]simsql.Statement{}
	for _, name := range []string{"A", "B", "C"}[:2+n/2%2] {
		todo[name] = g.session()
	}
	p := &player{}
	p.db = rowstore.New(rowstore.Config{Kind: kind, After: p.after, Isolation: s.level, Matched: s.matched, Exact: true})
	defer p.db.Close()
	p.prepare(s.schema)
	for idle := 0; p.err == nil && idle < 3; {
		ready := slicex.Filter(slices.Sorted(maps.Keys(todo)), func(name string) bool {
			return (len(todo[name]) > 0 || slices.Contains(p.held, name)) && !slices.Contains(p.waiting, name)
		})
		var m move
		if len(ready) == 0 || len(p.waiting) > 0 && g.IntN(30) == 0 {
			idle++
		} else if m.session = pick(g, ready...); slices.Contains(p.held, m.session) {
			m.statement = simsql.Statement{Text: "COMMIT", Line: 1}
		} else {
			m.statement, todo[m.session] = todo[m.session][0], todo[m.session][1:]
			m.statement.Hold = n%3 == 0
		}
		s.moves, s.results = append(s.moves, m), append(s.results, p.play(m))
	}
	s.results, s.refusal = append(s.results, p.committed()), p.err
	return s
}

// replay returns a server's results up to the first that differs from the model's.
func (s *script) replay(t *testing.T, server *realdb.Server) (results []string) {
	p := &player{}
	db, err := server.Open(t.Context(), realdb.Config{
		Isolation: s.level, Matched: s.matched, After: p.after, Outside: func(f func()) { f() },
		Fail: func(err error) { p.err = err }, Unsure: func(trace.Fact) {},
	})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	p.db = db
	p.prepare(s.schema)
	for i, m := range s.moves {
		results = append(results, p.play(m))
		if results[i] != s.results[i] {
			break
		}
	}
	if slices.Equal(results, s.results[:len(s.moves)]) {
		results = append(results, p.committed())
	}
	if p.err != nil {
		t.Fatalf("%v\n%s", p.err, s.report(results))
	}
	return results
}

func (s *script) report(results []string) string {
	lines := append([]string{fmt.Sprint(s.level, ", matched rows: ", s.matched)}, s.schema...)
	for i, result := range results {
		if i < len(s.moves) {
			result = fmt.Sprintf("%s %s -> %s", s.moves[i].session, simsql.Shown(s.moves[i].statement), result)
		}
		lines = append(lines, "  "+result)
	}
	return strings.Join(append(lines, "  the model: "+s.results[len(results)-1]), "\n")
}

var isDeadlock = regexp.MustCompile(`error (40P01|1213)`)

// The verdicts on a script.
const (
	agrees      = "agree"
	otherVictim = "agree up to a deadlock's victim"
	notRepeated = "do not repeat on the server"
	refused     = "are refused"
	wrong       = "are wrong"
)

// replays is how often a server has to repeat other results than the model's. A race can have one winner for long.
const replays = 100

func (s *script) judge(t *testing.T, server *realdb.Server) string {
	if _, ok := errors.AsType[*simsql.Refusal](s.refusal); ok {
		return refused
	} else if s.refusal != nil {
		t.Fatalf("%v\n%s", s.refusal, s.report(s.results))
	}
	results := s.replay(t, server)
	last := len(results) - 1
	switch {
	case slices.Equal(results, s.results):
		return agrees
	case isDeadlock.MatchString(results[last]) && isDeadlock.MatchString(s.results[last]):
		return otherVictim
	}
	for range replays {
		if !slices.Equal(s.replay(t, server), results) {
			return notRepeated
		}
	}
	t.Errorf("the server disagrees:\n%s", s.report(results))
	return wrong
}

// compareScripts runs scripts of two and three sessions at both levels.
func compareScripts(t *testing.T, kind dialect.Kind, url string) {
	server, err := realdb.Connect(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := server.Close(); err != nil {
			t.Error(err)
		}
	}()
	compareFixedScripts(t, kind, server)
	counts, waits, held := map[string]int{}, 0, 0
	for n := range *scripts {
		s := newScript(kind, n)
		verdict := s.judge(t, server)
		counts[verdict]++
		if verdict == agrees && strings.Contains(fmt.Sprint(s.results), "waits") {
			waits++
		}
		if verdict == agrees && strings.Contains(fmt.Sprint(s.results), "is held") {
			held++
		}
	}
	t.Logf("seed %d, %d scripts: %v; %d of those that agree have a wait, and %d a held commit", *scriptSeed, *scripts, counts, waits, held)
	if waits < *scripts/10 || held < *scripts/50 {
		t.Error("too few scripts have a wait or a held commit")
	}
}

// The scripts with decimals and times aim at the refusals, so more of them may be refused.
func TestExact_refusesFew(t *testing.T) {
	const sample = 1000
	for _, kind := range []dialect.Kind{pg, innodb} {
		reasons, plain, money := map[string]int{}, 0, 0
		for n := range sample {
			err := newScript(kind, n).refusal
			if err == nil {
				continue
			}
			reasons[err.Error()]++
			if hasMoney(n) {
				money++
			} else {
				plain++
			}
		}
		for _, why := range slices.Sorted(maps.Keys(reasons)) {
			t.Logf("%5d %s", reasons[why], why)
		}
		if half := sample / 2; plain > half/10 || money > half/4 {
			t.Errorf("%s: of %d scripts each, %d without decimals are refused, and %d with them", kind, half, plain, money)
		}
	}
}

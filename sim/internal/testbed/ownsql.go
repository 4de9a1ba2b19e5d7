package testbed

import (
	"cmp"
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/go-sql-driver/mysql"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/realdb"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/rowstore"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqlstore"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// OwnSQL describes the database of a scenario with its own SQL. The parser has made sure that no lock
// and no example service uses it.
type OwnSQL struct {
	Store  string // "postgres" or "mysql"
	Schema []simsql.Statement
	Rules  []sqlstore.Rule
	// Splits makes each write outside a transaction commit with a request of its own.
	Splits bool
	// Open returns a real database. If it is nil, the built-in one is used.
	Open func(realdb.Config) (simsql.Database, error)
}

// noLock is the kind of a run whose only store keeps the scenario's own SQL.
var noLock = Kind{Name: "none", builder: builder{On: inOwnSQL, build: func(*Client) (lock.Locker, error) { return nil, nil }}}

// ownBackend is a database with nothing but the scenario's own tables.
type ownBackend struct{ store *sqlstore.Node }

func newOwnSQL(x *Testbed, d assignment) (backend, error) {
	proc := x.newServer(d.store)
	db, err := x.openOwn(proc)
	if err != nil {
		return nil, err
	}
	b := &ownBackend{sqlstore.New(proc, x.net, x.rec, db, sqlstore.Config{OwnSQL: true, Rules: x.SQL.Rules})}
	x.addNode(b.store)
	x.onClose(b.store.Close)
	for _, s := range x.SQL.Schema {
		if err := db.Prepare(s); err != nil {
			return nil, asRefusal(s, err)
		}
	}
	for _, s := range x.statements() {
		if err := db.Check(s); err != nil {
			return nil, asRefusal(s, err)
		}
	}
	b.store.Begin()
	return b, nil
}

// DumpSQL returns [sqlstore.Node.Dump] for the database of the scenario's own SQL, or "" if there is none.
func (x *Testbed) DumpSQL() string {
	if own, ok := x.data.(*ownBackend); ok {
		return own.store.Dump()
	}
	return ""
}

// SeenInSQL returns [sqlstore.Node.Seen] for that database, if there is one.
func (x *Testbed) SeenInSQL() sqlstore.Seen {
	if own, ok := x.data.(*ownBackend); ok {
		return own.store.Seen()
	}
	return sqlstore.Seen{}
}

func (x *Testbed) openOwn(proc *kernel.Process) (simsql.Database, error) {
	level := string(x.cfg.isolation)
	if x.SQL.Open != nil {
		if err := x.checkUnlocksTables(); err != nil {
			return nil, err
		}
		all, rules := x.statements(), len(x.SQL.Rules)
		return x.SQL.Open(realdb.Config{
			File:      realdb.File{Schema: x.SQL.Schema, Rules: all[:rules], Steps: all[rules:]},
			Isolation: level, Matched: x.cfg.matched, After: x.timers(proc), Outside: x.k.Outside, Fail: x.k.Fail,
			Unsure: func(why trace.Fact) { x.doubt(proc, why) },
		})
	}
	if x.cfg.isolation == serializable {
		return nil, noSerializable()
	}
	kind := dialects[x.SQL.Store].Kind()
	cfg := rowstore.Config{Kind: kind, After: x.timers(proc), Isolation: level, Matched: x.cfg.matched, Exact: true}
	return rowstore.New(cfg), nil
}

// doubt records why the result of a run on a real server is not certain.
func (x *Testbed) doubt(proc *kernel.Process, why trace.Fact) {
	x.rec.Add(trace.Event{Actor: proc.Name(), Kind: trace.KindNote, Fact: trace.NewFact("may-not-repeat", why)})
}

var writesNothing = sqltext.NewPattern(`^(SELECT|SHOW|SET|COMMIT|ROLLBACK|UNLOCK)\b`)

// checkUnlocksTables refuses a client that writes under MySQL's LOCK TABLES, and keeps that lock to the end. No rule
// could read those writes, although they are committed.
func (s Setup) checkUnlocksTables() error {
	if s.SQL.Store != "mysql" || len(s.SQL.Rules) == 0 {
		return nil
	}
	for _, r := range s.Roles {
		var locking, unseen *simsql.Statement
		for _, step := range r.Steps {
			outline := sqltext.Outline(step.SQL.Text)
			unlocks := strings.HasPrefix(outline, "UNLOCK ") || step.Verb.Verb == verbs.Exit || step.Verb.Verb == verbs.Crash
			switch {
			case strings.HasPrefix(outline, "LOCK "):
				locking = &step.SQL
			case unlocks && step.If == nil:
				locking, unseen = nil, nil
			case locking != nil && step.Verb.Has(verbs.SQL) && !writesNothing.MatchString(outline):
				unseen = locking
			}
		}
		if unseen != nil {
			why := `no rule can read a table while it is locked: end with UNLOCK TABLES, without an "if"`
			return simsql.Locate(*unseen, &simsql.Refusal{Why: why})
		}
	}
	return nil
}

func noSerializable() *simsql.Refusal {
	return &simsql.Refusal{
		Why: "the built-in database does not run isolation=serializable", Instead: "write isolation=repeatable-read", Inexact: true,
	}
}

// RefusedSQL returns all that the built-in database refuses before a run of the setup.
func (s Setup) RefusedSQL() []*simsql.Refusal {
	if s.SQL == nil {
		return nil
	}
	refusals := Review(s.SQL.Store, s.SQL.Schema, s.statements())
	if s.Params["isolation"] == string(serializable) {
		refusals = append(refusals, noSerializable())
	}
	return refusals
}

// Review returns [rowstore.Review] for the built-in database of a store.
func Review(store string, schema, statements []simsql.Statement) []*simsql.Refusal {
	return rowstore.Review(rowstore.Config{Kind: dialects[store].Kind(), Exact: true}, schema, statements)
}

// statements returns the rules' queries and the steps' statements. Variables are NULL in them.
func (s Setup) statements() (out []simsql.Statement) {
	for _, r := range s.SQL.Rules {
		out = append(out, r.Query)
	}
	seen := map[[2]int]bool{} // once for a whole group
	for _, r := range s.Roles {
		for _, step := range r.Steps {
			if at := [2]int{step.Line, step.Col}; step.Verb.Has(verbs.SQL) && !seen[at] {
				out, seen[at] = append(out, step.SQL), true
			}
		}
	}
	return out
}

// asRefusal gives the error of a statement its position, unless it is one of the server or the context.
func asRefusal(s simsql.Statement, err error) error {
	_, refused := errors.AsType[*simsql.Refusal](err)
	if !refused && !errors.Is(err, realdb.ErrServer) && !errors.Is(err, context.Canceled) && !errors.Is(err, context.DeadlineExceeded) {
		err = &simsql.Refusal{Why: "the database answers: " + sqltext.Printable(err.Error())}
	}
	return simsql.Locate(s, err)
}

// Argument returns the value of a parameter as SQL takes it: a whole number, or else a text.
func Argument(value string) driver.Value {
	if n, err := strconv.ParseInt(value, 10, 64); err == nil {
		return n
	}
	return value
}

// sqlState is a client's connection for its own statements, and what the client knows of it.
type sqlState struct {
	conn   sqlstore.Conn
	open   bool // it has begun a transaction, and not yet ended it
	answer simsql.Answer
}

// send performs a step that is a statement. As with a pool, a broken connection is replaced only between transactions.
func (c *Client) send(s *Step) (err error) {
	q, outline := &c.sql, sqltext.Outline(s.SQL.Text)
	q.answer = (simsql.Answer{})
	if q.conn.Broken() && !q.open {
		q.conn, err = c.x.data.(*ownBackend).store.Connect(c.Proc)
	}
	if err == nil {
		st := s.SQL
		st.Hold = c.x.SQL.Splits
		q.answer, err = q.conn.Do(st)
	}
	if sqltext.Begins.MatchString(outline) {
		q.open = q.open || err == nil
	} else if sqltext.Ends.MatchString(outline) {
		q.open = false
	}
	c.returned = c.returned || err != nil && !s.flag("or-continue")
	if refusal := unfitFor(s.Into, q.answer); err == nil && refusal != nil {
		c.x.k.Fail(simsql.Locate(s.SQL, refusal))
	}
	return err
}

// unfitFor returns the refusal of an answer that lacks a definite value for one of a step's variables, or nil.
func unfitFor(names []string, a simsql.Answer) *simsql.Refusal {
	columns := len(a.Columns)
	switch {
	case !a.Query && len(names) > 1:
		return &simsql.Refusal{Why: "the statement returns no columns, so nothing sets " + names[1]}
	case columns > 0 && columns < len(names):
		why := "the statement returns fewer columns than the step has variables, so nothing sets " + names[columns]
		return &simsql.Refusal{Why: why}
	case a.OpenColumn > 0 && a.OpenColumn <= len(names):
		why := "the query returns several rows, and no ORDER BY says which of them sets " + names[a.OpenColumn-1]
		return &simsql.Refusal{Why: why, Instead: "add one, or select one row", Inexact: true}
	}
	return nil
}

// result returns what a variable keeps of the last answer: a column of its first row, counted from 0, or the number
// of changed rows.
func (q *sqlState) result(column int) driver.Value {
	switch a := q.answer; {
	case a.Err != nil, !a.Query && a.Affected == simsql.NoCount:
		return nil
	case !a.Query:
		return a.Affected
	case len(a.Rows) == 0, column >= len(a.Rows[0]):
		return nil
	case a.Rows[0][column] == true:
		return int64(1)
	case a.Rows[0][column] == false:
		return int64(0)
	default:
		return a.Rows[0][column]
	}
}

// withArguments returns a statement's step with the client's variables as its arguments.
func (c *Client) withArguments(s *Step) *Step {
	filled := *s
	filled.SQL.Args = slices.Clone(s.SQL.Args)
	for i, t := range sqltext.Variables(s.SQL.Text) {
		filled.SQL.Args[i] = cmp.Or(s.SQL.Args[i], c.variables[t.Text[1:]].value)
	}
	filled.Text = simsql.Shown(filled.SQL)
	filled.Args = []string{filled.Text}
	return &filled
}

// cleansUpSQL reports whether a step ends the client's transaction or frees a lock of its session, so that
// deferred code would run it.
func (c *Client) cleansUpSQL(s *Step) bool {
	if !s.Verb.Has(verbs.SQL) || s.If != nil && !c.holdsTrue(s) {
		return false
	}
	outline := sqltext.Outline(s.SQL.Text)
	return c.sql.open && sqltext.Ends.MatchString(outline) || verbs.UnlockingSQL.MatchString(outline)
}

// rollBack performs a ROLLBACK in the place of a COMMIT, which counts as skipped.
func (c *Client) rollBack(commit *Step, last bool) {
	s := &Step{Verb: FindVerb(verbs.Rollback.Name), SQL: commit.SQL, Line: commit.Line, Col: commit.Col}
	s.SQL.Text, s.SQL.Args = verbs.Rollback.Name, nil
	c.skip(commit, trace.NewFact("skipped-commit", commit.Verb.Name), false)
	c.perform(c.withArguments(s), last)
	c.Results = c.Results[:len(c.Results)-1] // the file has no such step
}

// sqlOutcome returns the word for the error of a statement, or "" if [outcome] has the right one.
func sqlOutcome(s *Step, err error) trace.Outcome {
	code := ""
	if e, ok := errors.AsType[*pgconn.PgError](err); ok {
		code = e.Code
	} else if e, ok := errors.AsType[*mysql.MySQLError](err); ok {
		code = fmt.Sprint(e.Number)
	}
	switch {
	case !s.Verb.Has(verbs.SQL):
		return ""
	case code == "40001", code == "1020": // a serialization failure on PostgreSQL and on MariaDB
		return trace.OutcomeConflict
	case code == "3058": // among MySQL's named locks
		return trace.OutcomeDeadlock
	case code != "55P03" && code != "1205" && code != "3572":
		return ""
	case strings.Contains(sqltext.Outline(s.SQL.Text), " NOWAIT"):
		return trace.OutcomeBusy
	}
	return trace.OutcomeTimeout
}

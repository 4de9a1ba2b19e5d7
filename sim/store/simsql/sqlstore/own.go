package sqlstore

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/network"
	"github.com/lockstep-sim/lockstep/sim/store/ledger"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Rule is a scenario's query whose number is shown as a key of the store.
type Rule struct {
	Name  string
	Query simsql.Statement
	// Must is the operator with which that number is compared with Limit, such as "<=".
	Must  string
	Limit int64
}

// Conn is a client's connection for the statements of a scenario's own SQL.
type Conn struct{ c *conn }

// Connect opens a connection, which takes no time. It lasts as long as the client's process, unless it breaks.
func (n *Node) Connect(proc *kernel.Process) (Conn, error) {
	c, err := connector{n, proc}.Connect(context.Background())
	made, _ := c.(*conn)
	return Conn{made}, err
}

// Broken reports whether the connection is of no further use.
func (c Conn) Broken() bool { return c.c == nil || c.c.broken }

// Do sends a statement that has a position, and waits for its answer. The error is that of the answer or the connection.
// If the database holds the statement's commit back, Do asks for it in a second request.
func (c Conn) Do(s simsql.Statement) (simsql.Answer, error) {
	if c.Broken() {
		return simsql.Answer{}, errBroken
	}
	outline := sqltext.Outline(s.Text)
	verb, _, _ := strings.Cut(outline, " ")
	r := network.NewRequest(verb, simsql.Shown(s), slicex.Map(s.Args, simsql.Value)...)
	r.Op = ownOp(s, outline)
	r.Op.Name = verb
	a, err := c.c.exchange(context.Background(), r, s, []string{verb})
	if a.Autocommit != simsql.Held {
		return a, err
	}
	commit := simsql.Statement{Text: "COMMIT", Line: s.Line, Col: s.Col}
	r = network.NewRequest(simsql.AutocommitCommand, simsql.AutocommitCommand)
	r.Op = ownOp(commit, commit.Text)
	r.Op.Name = simsql.AutocommitCommand
	if failed, err := c.c.exchange(context.Background(), r, commit, []string{commit.Text}); err != nil {
		return failed, err
	}
	return a, nil
}

// ownOp describes a scenario's own statement. Unlike those of the locks, it is known only by its verb and its table.
func ownOp(s simsql.Statement, outline string) trace.Op {
	transaction := trace.Op{Purpose: trace.PurposeTransaction, Object: trace.ObjectTransaction}
	data := trace.Op{Purpose: trace.PurposeWrite, Object: trace.ObjectData, Target: tableOf(s.Text)}
	switch verb, _, _ := strings.Cut(outline, " "); {
	case verb == "BEGIN", verb == "START":
		transaction.Detail = trace.DetailBegin
	case verb == "COMMIT":
		transaction.Detail = trace.DetailCommit
	case sqltext.Ends.MatchString(outline):
		transaction.Detail = trace.DetailRollback
	case verb == "ROLLBACK", verb == "SAVEPOINT", verb == "RELEASE":
		transaction.Detail = trace.DetailSavepoint
	case verb == "SELECT" && data.Target != "":
		data.Purpose = trace.PurposeRead
		if sqltext.LocksRows.MatchString(outline) {
			data.Detail = trace.DetailLocking
		}
		return data
	case verb == "INSERT":
		data.Detail = trace.DetailInsert
		return data
	case verb == "UPDATE", verb == "DELETE", verb == "REPLACE", verb == "MERGE":
		return data
	case takesOrFreesLock(outline):
		return lockingOp(outline)
	default:
		return trace.Op{}
	}
	return transaction
}

// lockingOp describes a statement that takes or frees a lock of its session. It has a purpose only if its
// answer says whether that has worked.
func lockingOp(outline string) trace.Op {
	op := trace.Op{Object: trace.ObjectSession, Detail: trace.DetailLocking}
	switch {
	case !sqltext.OnlyLocks.MatchString(outline):
	case sqltext.Locks.MatchString(outline):
		op.Purpose = trace.PurposeTake
	default:
		op.Purpose = trace.PurposeRelease
	}
	return op
}

// tableOf returns the first table that a statement names outside brackets, or else the first one of a subquery, or "".
// The subquery of a statement that takes or frees a session's lock does not count.
func tableOf(statement string) string {
	tokens, inner := sqltext.Tokens(statement), ""
	var brackets []bool // for each open one, whether it encloses a query
	for i, t := range tokens[:len(tokens)-1] {
		depth := len(brackets)
		namesTable := (t.Is("FROM") || t.Is("INTO") || i == 0 && t.Is("UPDATE")) && !tokens[i+1].Is("(")
		switch {
		case t.Is("("):
			brackets = append(brackets, tokens[i+1].Is("SELECT"))
		case t.Is(")") && depth > 0:
			brackets = brackets[:depth-1]
		case namesTable && depth == 0:
			return leadingName(tokens[i+1:])
		case namesTable && brackets[depth-1] && inner == "":
			inner = leadingName(tokens[i+1:])
		}
	}
	if inner == "" || takesOrFreesLock(sqltext.Outline(statement)) {
		return ""
	}
	return inner
}

// leadingName returns the name with which some tokens begin, without its schema.
func leadingName(tokens []sqltext.Token) string {
	if len(tokens) > 2 && tokens[1].Is(".") {
		tokens = tokens[2:]
	}
	return sqltext.Printable(strings.Trim(tokens[0].Text, "\"`"))
}

// takesOrFreesLock reports whether a statement takes or frees a lock of its session.
func takesOrFreesLock(outline string) bool {
	return sqltext.Locks.MatchString(outline) || verbs.UnlockingSQL.MatchString(outline)
}

// noteOwn describes the answer to a scenario's own statement.
func noteOwn(e *trace.Event, op trace.Op, a simsql.Answer) {
	e.Effect = trace.EffectDone
	if len(a.Rows) == 0 {
		e.Reply = sqltext.Printable(a.String())
	}
	switch {
	case a.Err != nil:
		e.Effect = trace.EffectFailed
	case !a.Query && a.Affected == simsql.NoCount:
	case !a.Query:
		e.Result = (&trace.Result{Rows: true, Count: int(a.Affected)})
		if a.Affected == 0 {
			e.Effect = trace.EffectNothing
		}
	case len(a.Rows) == 0:
		e.Effect, e.Result = trace.EffectNothing, &trace.Result{Rows: true}
	case op.Target == "" && slices.Equal(a.Rows[0], []driver.Value{""}): // PostgreSQL's void
		e.Reply = "OK"
	case op.Object == trace.ObjectSession && op.Purpose != "" && !slices.Contains(agreements, a.Rows[0][0]):
		e.Effect, e.Reply = trace.EffectRefused, rowsText(a)
	default:
		e.Reply = rowsText(a)
	}
	if a.Autocommit == simsql.Held {
		e.Result = new(e.Answer())
		e.Result.Held = true
	}
}

// showOwn adds the rules' values and all rows to keys, if the engine runs a scenario's own SQL.
func (n *Node) showOwn(keys ledger.Keys) error {
	if !n.cfg.OwnSQL {
		return nil
	}
	db := n.engine.(simsql.Database)
	if n.own == nil || n.ownVersion != db.Version() {
		if err := n.readOwn(db); err != nil {
			return err
		}
	}
	maps.Copy(keys, n.own)
	return nil
}

func (n *Node) readOwn(db simsql.Database) error {
	rows, err := db.Rows()
	if err != nil {
		return err
	}
	keys := n.keysOf(rows)
	for _, r := range n.cfg.Rules {
		value, err := ruleValue(db.Query(r.Query), r.Query.Text)
		if err != nil {
			return simsql.Locate(r.Query, err)
		}
		keys[r.Name] = trace.KeyChange{
			Store: n.Name(), Key: r.Name, Value: value, Use: trace.ObjectRule, Must: r.Must, Number: r.Limit,
		}
	}
	n.own, n.ownVersion = keys, db.Version()
	return nil
}

// Dump returns a text that is equal for two states of the database only if they answer all further
// statements alike. It is empty for a real database, unless that is played from a tape.
func (n *Node) Dump() string {
	db, ok := n.engine.(interface {
		Dump(client func(simsql.Session) string) string
	})
	if !ok {
		return ""
	}
	return db.Dump(func(s simsql.Session) string { return n.clientOf[s] })
}

// ruleValue returns the number that a rule's query has answered.
func ruleValue(a simsql.Answer, query string) (string, error) {
	why := ""
	switch _, refused := errors.AsType[*simsql.Refusal](a.Err); {
	case refused:
		return "", a.Err
	case a.Err != nil:
		why = "fails: " + sqltext.Printable(a.Err.Error())
	case len(a.Rows) == 0:
		why = "returns no row: count(*) or sum() always returns one"
	case len(a.Rows) > 1 || len(a.Rows[0]) != 1:
		why = "returns more than one value"
	case a.Rows[0][0] == nil && strings.HasPrefix(sqltext.Outline(query), "SELECT SUM ("):
		return "0", nil
	default:
		switch v := a.Rows[0][0].(type) {
		case int64, simsql.Decimal:
			return fmt.Sprint(v), nil
		case bool:
			return map[bool]string{false: "0", true: "1"}[v], nil
		case nil:
			why = "returns NULL: say what counts instead, as in COALESCE(max(n), 0)"
		default:
			why = "returns " + simsql.Value(v) + ", which is no number"
		}
	}
	return "", &simsql.Refusal{Why: "the rule's query " + why}
}

// keysOf names each row TABLE#KEY. Rows without a primary key are named by their values, and numbered if those are equal.
func (n *Node) keysOf(rows []simsql.Row) ledger.Keys {
	keys, seen := ledger.Keys{}, map[string]int{}
	for _, r := range rows {
		key, values := r.Key, r.Values
		if len(key) == 0 {
			key = values
		} else if len(values) == 0 {
			values = key
		}
		table := sqltext.Printable(r.Table)
		name := table + "#" + sqltext.Printable(simsql.Tuple(key))
		seen[name]++
		if seen[name] > 1 {
			name = fmt.Sprintf("%s (%d)", name, seen[name])
		}
		keys[name] = trace.KeyChange{
			Store: n.Name(), Key: name, Value: sqltext.Printable(simsql.Tuple(values)), Table: table, Use: trace.ObjectData,
			Columns: sqltext.Printable(strings.Join(r.Columns, ", ")), Keyless: len(r.Key) == 0,
		}
	}
	return keys
}

// maxSeen is the most differences that seesOwn lists.
const maxSeen = 10

// rowReader is a session that returns its rows, unless it is sure to see the committed ones.
type rowReader interface {
	Rows() (rows []simsql.Row, mayDiffer bool)
}

// seesOwn describes how a session's rows differ from the committed ones, if its engine knows.
func (n *Node) seesOwn(s simsql.Session) string {
	reader, ok := s.(rowReader)
	if !ok {
		return ""
	}
	rows, mayDiffer := reader.Rows()
	if !mayDiffer {
		return ""
	}
	var parts, missing []string
	seen := n.keysOf(rows)
	for name, row := range seen {
		if committed, exists := n.keys[name]; !exists || committed.Value != row.Value {
			parts = append(parts, name+"="+row.Value)
		}
	}
	for name, row := range n.keys {
		if _, exists := seen[name]; !exists && row.Use == trace.ObjectData {
			missing = append(missing, "no "+name)
		}
	}
	slices.Sort(parts)
	slices.Sort(missing)
	parts = append(parts, missing...)
	if len(parts) > maxSeen {
		parts = append(parts[:maxSeen], trace.AndMore)
	}
	return strings.Join(parts, ", ")
}

// watchesClient reports whether a statement that waits would notice the end of its connection, as only GET_LOCK does.
func watchesClient(s simsql.Session) bool {
	return s.(simsql.Observed).State().WaitFact == simsql.OwnLock(true)
}

package rowstore

import (
	"cmp"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// statement is a parsed statement with its arguments filled in.
type statement struct {
	verb  string // CREATE TABLE, CREATE INDEX, SELECT, INSERT, UPDATE, DELETE or one of control
	table *table // nil for a SELECT without one
	alias string // by which the statement calls its table

	index *index // CREATE INDEX

	labels     []string // SELECT: the names of what is selected
	exprs      []*expr  // SELECT; nil for *
	aggregates bool
	order      []ordering
	limit      int64 // -1: none
	lock       locking
	where      *expr // nil: none

	rows  [][]*expr // INSERT: for each column of the table its value, or nil for its default
	onDup onDup
	set   []assignment

	level     isolation // BEGIN, SET TRANSACTION, SET SESSION; empty if it names none
	savepoint string
	settings  []setting
}

// onDup says how an INSERT treats an existing row.
type onDup int

const (
	dupFails onDup = iota
	dupIgnored
	dupUpdates
)

// locking says how a SELECT treats rows that others have locked.
type locking int

const (
	noLock locking = iota
	lockWaits
	lockNoWait
	lockSkips
)

type assignment struct{ column, value *expr }

type ordering struct {
	column     *expr
	descending bool
}

// setting is one assignment of SET.
type setting struct{ name, value string }

// parse reads a statement, and resolves its names.
func (db *DB) parse(s simsql.Statement) *statement {
	p := newParser(db, s)
	st := p.statement()
	p.end()
	db.bind(st)
	if db.runsProgram() {
		st.checkArguments(len(s.Args))
	}
	return st
}

// end reads the end of a statement.
func (p *parser) end() {
	p.take(";")
	if p.peek().Kind != sqltext.End {
		p.unexpected()
	}
}

func (p *parser) statement() *statement {
	st := &statement{limit: -1}
	switch {
	case p.take("SELECT"):
		p.selectFrom(st)
	case p.takeInexact("SHOW"):
		st.verb, st.labels = "SELECT", []string{""}
		st.exprs = []*expr{{op: "CURRENT_SETTING", args: []*expr{{value: p.token().Text}, {value: true}}}}
	case p.take("INSERT"):
		p.insert(st)
	case p.take("UPDATE"):
		st.verb = "UPDATE"
		p.from(st)
		p.need("SET")
		p.assignments(st)
		if p.sees("FROM") {
			unsupported(p.peek().At, oneTable, "a statement on two tables")
		}
		p.wherePart(st)
	case p.take("DELETE"):
		st.verb = "DELETE"
		p.need("FROM")
		p.from(st)
		p.wherePart(st)
	case p.take("CREATE"):
		p.create(st)
	default:
		p.control(st)
	}
	return st
}

// control reads the statements about transactions and settings.
func (p *parser) control(st *statement) {
	switch {
	case p.take("BEGIN"), p.take("START", "TRANSACTION"):
		st.verb = "BEGIN"
		if !p.db.innodb() {
			p.take("TRANSACTION")
		}
		if !p.db.innodb() && p.sees("ISOLATION") {
			st.level = p.isolation()
		}
	case p.takeInexact("SET", "TRANSACTION", "READ", "WRITE"):
		st.verb = "SET TRANSACTION"
	case p.take("SET", "TRANSACTION"):
		st.verb, st.level = "SET TRANSACTION", p.isolation()
	case p.db.innodb() && p.take("SET", "SESSION", "TRANSACTION"):
		st.verb, st.level = "SET SESSION", p.isolation()
	case p.take("COMMIT"):
		st.verb = "COMMIT"
	case p.takeInexact("ROLLBACK", "TO", "SAVEPOINT"):
		st.verb, st.savepoint = "ROLLBACK TO", p.token().Text
	case p.take("ROLLBACK"):
		st.verb = "ROLLBACK"
	case p.takeInexact("SAVEPOINT"):
		st.verb, st.savepoint = "SAVEPOINT", p.token().Text
	case p.takeInexact("RELEASE", "SAVEPOINT"):
		st.verb, st.savepoint = "RELEASE", p.token().Text
	case p.db.exact && p.sees("SET"):
		unsupported(0, "leave it out; FOR UPDATE NOWAIT gives up without a wait", "a SET other than SET TRANSACTION ISOLATION LEVEL")
	case p.take("SET"):
		st.verb = "SET"
		p.each(func() { st.settings = append(st.settings, p.setting()) })
	default:
		verb := strings.ToUpper(p.token().Text)
		unsupported(0, cmp.Or(otherVerb[verb], leaveOut), "%s", verb)
	}
}

func (p *parser) isolation() isolation {
	p.need("ISOLATION", "LEVEL")
	if p.take("READ", "COMMITTED") {
		return readCommitted
	}
	p.need("REPEATABLE", "READ")
	return repeatableRead
}

func (p *parser) setting() setting {
	name := p.token()
	for name.Is("SESSION") || name.Is("LOCAL") {
		name = p.token()
	}
	p.need("=")
	return setting{strings.ToLower(name.Text), strings.ToLower(p.token().Text)}
}

// tableName reads the name of a table. PostgreSQL's default schema may precede it.
func (p *parser) tableName() name {
	n := p.name()
	if n.text == "public" && !p.db.innodb() && p.take(".") {
		return p.name()
	}
	for !p.db.exact && p.take(".") {
		n.text += "." + p.name().text
	}
	if p.sees(".") {
		unsupported(n.at, "write the table's name alone", "a table of another schema")
	}
	return n
}

// from reads the table of a statement, and its alias.
func (p *parser) from(st *statement) {
	if p.sees("(") {
		unsupported(p.peek().At, readFirst, "a subquery")
	}
	st.table = p.db.table(p.tableName())
	st.alias = st.table.name
	if p.take("AS") || p.seesName() && !p.sees("SET") {
		st.alias = p.name().text
	}
	if p.sees(",") || p.sees("USING") {
		unsupported(p.peek().At, oneTable, "a statement on two tables")
	}
}

func (p *parser) selectFrom(st *statement) {
	st.verb = "SELECT"
	if !p.take("*") {
		p.each(func() { p.selected(st) })
	}
	switch {
	case !p.db.exact && p.sees("FROM", "PG_LOCKS"):
		st.where = p.ownLock()
		return
	case st.exprs == nil:
		p.need("FROM")
	case !p.take("FROM"):
		return
	}
	p.from(st)
	p.wherePart(st)
	if p.take("ORDER", "BY") {
		p.each(func() {
			column := p.column()
			st.order = append(st.order, ordering{column, !p.take("ASC") && p.take("DESC")})
		})
	}
	if p.take("LIMIT") {
		st.limit = p.count()
		if p.sees(",") {
			unsupported(p.peek().At, skipRows, "a LIMIT with an offset")
		}
	}
	if p.take("FOR", "UPDATE") {
		st.lock = lockWaits
		if p.take("NOWAIT") {
			st.lock = lockNoWait
		} else if p.takeInexact("SKIP", "LOCKED") {
			st.lock = lockSkips
		}
	}
}

// selected reads an expression and its name. A computed one has no name unless it is given one.
func (p *parser) selected(st *statement) {
	e := p.expr()
	label := e.column.text
	if p.db.runsProgram() && label == "" {
		label = e.defaultLabel()
	}
	if p.db.runsProgram() && p.seesName() { // PostgreSQL has a long list of words that need the AS
		unsupported(p.peek().At, "", "a column's new name without AS")
	}
	if p.take("AS") || p.seesName() {
		label = p.name().text
	}
	st.exprs, st.labels = append(st.exprs, e), append(st.labels, label)
}

// count reads the number after LIMIT. A variable that has no value yet counts as 0.
func (p *parser) count() int64 {
	e := p.operand()
	n, isNumber := e.value.(int64)
	if e.op != "" || e.value != nil && !isNumber || e.placeholder > 0 {
		unsupported(e.at, "write a whole number", "this LIMIT")
	}
	return max(n, 0)
}

func (p *parser) insert(st *statement) {
	st.verb = "INSERT"
	p.need("INTO")
	t := p.db.table(p.tableName())
	st.table, st.alias = t, t.name
	columns := t.allColumns()
	if p.sees("(") && !p.sees("(", "SELECT") {
		columns = p.columnsOf(t)
	}
	if p.sees("SELECT") || p.sees("(", "SELECT") {
		unsupported(p.peek().At, `read the values first, as in "a, b = SELECT …", and write VALUES ($a, $b)`, "INSERT … SELECT")
	}
	p.need("VALUES")
	p.each(func() { st.rows = append(st.rows, p.row(t, columns)) })
	switch {
	case p.takeInexact("ON", "CONFLICT"):
		p.columnsOf(t)
		p.need("DO")
		st.onDup = dupIgnored
		if !p.take("NOTHING") {
			p.need("UPDATE", "SET")
			st.onDup = dupUpdates
			p.assignments(st)
		}
	case p.takeInexact("ON", "DUPLICATE", "KEY", "UPDATE"):
		st.onDup = dupUpdates
		p.assignments(st)
	}
}

// row reads the values for some columns, and returns them in the order of the table.
func (p *parser) row(t *table, columns []int) []*expr {
	at := p.peek().At
	values := bracketed(p, func() *expr {
		if p.take("DEFAULT") {
			return nil
		}
		return p.storedValue()
	})
	if len(values) != len(columns) && t.unknown {
		return make([]*expr, len(t.columns))
	}
	if len(values) != len(columns) {
		unsupported(at, "name the columns, and give a value for each", "an INSERT of %d values into %d columns", len(values), len(columns))
	}
	row := make([]*expr, len(t.columns))
	for i, c := range columns {
		row[c] = values[i]
	}
	return row
}

func (p *parser) assignments(st *statement) {
	p.each(func() {
		column := p.column()
		column.assigned = true
		p.need("=")
		st.set = append(st.set, assignment{column, p.storedValue()})
	})
}

func (p *parser) wherePart(st *statement) {
	if p.take("WHERE") {
		st.where = p.expr()
	}
	if st.verb != "SELECT" && (p.sees("ORDER", "BY") || p.sees("LIMIT")) {
		unsupported(p.peek().At, "read the row's key first, as in \"k = SELECT id … ORDER BY id LIMIT 1 FOR UPDATE\", and write WHERE id = $k", "%s with ORDER BY or LIMIT", st.verb)
	}
}

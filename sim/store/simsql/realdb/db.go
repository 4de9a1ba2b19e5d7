package realdb

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Config connects a database with its run.
type Config struct {
	// Isolation is "read-committed", "repeatable-read" or "serializable". Empty means the documented default
	// of the product, whatever the server is set to.
	Isolation string
	// Matched makes MySQL count the rows that a write finds, and not only those that it changes.
	Matched bool
	// File is needed only by a run that plays a [Tape], and by its recorders.
	File File
	// After calls do when d of virtual time has passed, unless it is cancelled first.
	After func(d time.Duration, do func()) (cancel func())
	// Outside calls f, which waits for the server in real time.
	Outside func(f func())
	// Fail ends the run, because of the server or the context.
	Fail func(error)
	// Unsure receives, once each, the reasons why the run's result is not certain.
	Unsure func(why trace.Fact)
}

// DB is an empty scratch database for one run. It is not safe for concurrent use.
type DB struct {
	*scratch
	server  *Server
	dialect *dialect
	cfg     Config
	ctx     context.Context // of the run

	file     file
	sessions []*session
	pending  []*session      // those whose statements have not been answered, in the order of sending
	waits    map[int64]block // of the pending statements, as last reported
	arrived  chan struct{}
	changed  func(text string, s simsql.Session)

	unused  []string                 // see [layout]
	tables  []table                  // nil after a statement that may have changed them
	answers map[string]simsql.Answer // the observer's last ones, by query
	version int64                    // counts the statements that may have committed
	// anyStatementShows means that a statement within a transaction can change what others see, as one on MyISAM does.
	anyStatementShows bool

	guarded bool // it has guardLock
	unsure  []trace.Fact
	failure error
}

var _ simsql.Database = (*DB)(nil)

// Open returns a database that the caller has to close. Its statements fail once ctx has ended.
func (s *Server) Open(ctx context.Context, cfg Config) (*DB, error) {
	sc, err := s.borrow(ctx)
	if err != nil {
		return nil, err
	}
	sc.used = true
	known := s.layoutOf(cfg.File)
	return &DB{
		scratch: sc, server: s, dialect: s.dialect, cfg: cfg, ctx: ctx, arrived: make(chan struct{}, 1),
		answers: map[string]simsql.Answer{}, changed: func(string, simsql.Session) {},
		tables: known.tables, unused: known.unused,
	}, nil
}

// ok reports whether the run can go on. It ends the run if err is not nil.
func (db *DB) ok(err error) bool {
	if err != nil && db.failure == nil {
		if _, refused := errors.AsType[*simsql.Refusal](err); !refused {
			err = db.server.fail(db.ctx, err)
		}
		db.failure = err
		db.cfg.Fail(err)
	}
	return db.failure == nil
}

// run sends statements of this package on a connection. It reports whether the run can go on.
func (db *DB) run(l *link, statements ...string) (rows [][]driver.Value, ok bool) {
	if db.failure != nil {
		return nil, false
	}
	var err error
	db.cfg.Outside(func() { rows, err = l.run(db.ctx, statements...) })
	return rows, db.ok(err)
}

// OnChange implements sqlstore.Spontaneous.
func (db *DB) OnChange(f func(text string, s simsql.Session)) { db.changed = f }

// observe sends a statement of the scenario on the observer's connection.
func (db *DB) observe(st simsql.Statement) (a simsql.Answer) {
	if db.failure != nil {
		return simsql.Answer{Err: db.failure}
	}
	db.noteVolatile(st)
	db.cfg.Outside(func() { a = db.askUnlessLocked(st) })
	if errors.Is(a.Err, context.DeadlineExceeded) && ended(db.ctx) == nil {
		a.Err = simsql.Locate(st, tooSlow())
	}
	if a.Err != errLocked && state(a.Err) == "" && !db.ok(a.Err) {
		a.Err = db.failure
	}
	return a
}

var errLocked = errors.New("a client has locked the table against reads")

// askUnlessLocked cancels the observer's statement as soon as it waits for a client, and then returns errLocked.
func (db *DB) askUnlessLocked(st simsql.Statement) simsql.Answer {
	reply := make(chan simsql.Answer, 1)
	go func() { reply <- db.observer.ask(db.ctx, st) }()
	admin, id, ctx := db.server.admin, db.observer.id, context.WithoutCancel(db.ctx) // all runs share admin
	for len(db.sessions) > 0 {
		select {
		case a := <-reply:
			return a
		case <-time.After(longestPause):
		}
		waits, _ := db.dialect.waits(ctx, admin, []int64{id}) // if the server has failed, the reply says so
		if !db.isInRun(waits[id]) {
			continue
		}
		_, _ = admin.run(ctx, fmt.Sprintf(db.dialect.cancel, id))
		a := <-reply
		if state(a.Err) != "" {
			a.Err = errLocked
		}
		return a
	}
	return <-reply
}

// rejected returns the refusal of a statement that the server has called wrong.
func rejected(err error) *simsql.Refusal {
	const unknownDatabase = 1049
	r := &simsql.Refusal{Why: "the database answers: " + sqltext.Printable(err.Error())}
	if isMySQL(err, unknownDatabase) {
		r.Instead = "remove that qualifier, because the file runs in a scratch database"
	}
	return r
}

func tooSlow() error {
	return &simsql.Refusal{Why: fmt.Sprintf("the database has not answered in %v, and no client holds the statement up", answerLimit)}
}

// Prepare implements simsql.Database.
func (db *DB) Prepare(st simsql.Statement) error {
	if slices.Contains(db.unused, st.Text) {
		return nil
	}
	if err := db.confine(st.Text); err != nil {
		return err
	}
	db.file.learn(st.Text)
	err := db.observe(st).Err
	if state(err) != "" {
		return rejected(err)
	}
	return err
}

// Query implements simsql.Database. While a session has locked a table against reads, it repeats its last answer.
func (db *DB) Query(st simsql.Statement) simsql.Answer {
	key := fmt.Sprint(st.Text, st.Args)
	a := db.observe(st)
	if _, known := db.answers[key]; !known || a.Err != errLocked {
		db.answers[key] = a
	}
	return db.answers[key]
}

// Version implements simsql.Database.
func (db *DB) Version() int64 { return db.version }

// View implements simsql.Engine.
func (db *DB) View(query string) ([][]driver.Value, error) {
	a := db.Query(simsql.Statement{Text: query})
	return a.Rows, a.Err
}

// table says how to read a table.
type table struct {
	name, quoted string
	key, values  []string // columns in quotes
}

// Rows implements simsql.Database.
func (db *DB) Rows() (out []simsql.Row, err error) {
	if db.tables == nil {
		db.listTables()
	}
	for _, t := range db.tables {
		columns := strings.Join(slices.Concat(t.key, t.values), ", ")
		rows, err := db.View(fmt.Sprintf("SELECT %s FROM %s LIMIT %d", columns, t.quoted, sqltext.MaxRows+1))
		if state(err) != "" { // such as a broken view on MySQL, or row-level security
			return nil, rejected(err)
		}
		if err != nil && err != errLocked {
			return nil, err
		}
		if len(rows) > sqltext.MaxRows {
			return nil, &simsql.Refusal{Why: simsql.TooManyRows("the table " + sqltext.Printable(t.name))}
		}
		for _, row := range rows {
			out = append(out, simsql.Row{Table: t.name, Key: row[:len(t.key)], Values: row[len(t.key):]})
		}
	}
	return out, db.failure
}

// table returns the table of a row that [DB.Rows] has just returned.
func (db *DB) table(name string) table {
	return db.tables[slices.IndexFunc(db.tables, func(t table) bool { return t.name == name })]
}

// listTables also finds out whether one of them is not transactional.
func (db *DB) listTables() {
	if db.dialect.untransactional != "" && !db.anyStatementShows {
		untransactional, _ := db.run(db.observer, db.dialect.untransactional)
		db.anyStatementShows = len(untransactional) > 0
	}
	columns, _ := db.run(db.observer, db.dialect.columns)
	db.tables = []table{}
	for _, c := range columns {
		if n := len(db.tables); n == 0 || db.tables[n-1].quoted != c[1] {
			db.tables = append(db.tables, table{name: fmt.Sprint(c[0]), quoted: fmt.Sprint(c[1])})
		}
		if t := &db.tables[len(db.tables)-1]; c[3] == int64(1) {
			t.key = append(t.key, fmt.Sprint(c[2]))
		} else {
			t.values = append(t.values, fmt.Sprint(c[2]))
		}
	}
}

// guardLock is held by the one run on a MySQL server that uses named locks, because those belong to the whole server.
const guardLock = "'lockstep_named_locks'"

var namedLocks = regexp.MustCompile(`\b(GET|RELEASE|IS_FREE|IS_USED)_LOCK \(`)

// guard waits for guardLock if a statement needs it.
func (db *DB) guard(outline string) {
	for db.dialect.store == "mysql" && !db.guarded && namedLocks.MatchString(outline) {
		got, ok := db.run(db.observer, "SELECT GET_LOCK("+guardLock+", 1)")
		db.guarded = !ok || got[0][0] == int64(1)
	}
}

// Close implements simsql.Engine. It keeps the database and its connections for another run, unless this one has failed.
func (db *DB) Close() {
	db.ctx, db.cfg.Fail = context.WithoutCancel(db.ctx), func(error) {}
	for _, s := range db.pending {
		if s.answer == nil {
			s.interrupt()
			db.settle(s) // only a statement that waits can be cancelled safely
		}
	}
	for _, s := range slices.Clone(db.sessions) {
		s.release()
	}
	if db.guarded {
		db.run(db.observer, "DO RELEASE_LOCK("+guardLock+")")
	}
	if db.failure != nil {
		db.server.discard(db.scratch)
	} else {
		db.server.giveBack(db.scratch)
	}
}

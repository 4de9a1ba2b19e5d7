package rowstore

import (
	"database/sql/driver"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
)

// Config selects the database and its settings.
type Config struct {
	// Kind is dialect.KindPostgres or dialect.KindMySQL, which means InnoDB.
	Kind dialect.Kind
	// After calls do when d of the database's time has passed, unless it is cancelled first. It
	// must not call do before it returns.
	After func(d time.Duration, do func()) (cancel func())
	// LockWait bounds the wait for a lock unless a session sets it:
	// innodb_lock_wait_timeout, lock_timeout. Zero means 50 s on InnoDB and no
	// bound on PostgreSQL, which are their defaults.
	LockWait time.Duration
	// Idle ends a session whose transaction has been idle for that long, as
	// idle_in_transaction_session_timeout does on PostgreSQL and
	// idle_transaction_timeout on MariaDB. Zero means never, which is the
	// default of both.
	Idle time.Duration
	// IdleSession ends a session that has a session lock and has been idle outside a
	// transaction for that long, as idle_session_timeout and wait_timeout do. Other
	// sessions are spared: drivers replace them unnoticed. Zero means never. It has no
	// effect with Pooler.
	IdleSession time.Duration
	// Pooler makes connections borrow a server session for each transaction or single
	// statement, as PgBouncer does in transaction mode. The pool has no limit.
	Pooler bool
	// Isolation is "read-committed" or "repeatable-read". Empty means the database's default: the
	// first on PostgreSQL, and the second on InnoDB.
	Isolation string
	// Matched makes InnoDB count the rows that an UPDATE finds, and not only those that it changes, as it does for
	// a driver that sets CLIENT_FOUND_ROWS.
	Matched bool
	// Exact is for SQL that the model was not written for. It takes a smaller language, checks types, and
	// refuses any statement whose answer or wait may differ on a real server.
	Exact bool
	// Program adapts Exact on PostgreSQL to the statements that a Go program sends through pgx, in place of a
	// scenario's. They have arguments such as $1, get the driver's types and column names, and can create tables.
	Program bool
}

const (
	innodbLockWait = 50 * time.Second
	// deadlockTimeout is how long PostgreSQL lets a statement wait before it
	// looks for a deadlock. InnoDB looks at once.
	deadlockTimeout = time.Second
)

// DB is one database. It implements simsql.Engine and is not safe for
// concurrent use. A statement that waits keeps a goroutine until its session or the database is closed.
type DB struct {
	cfg      Config
	exact    bool // Config.Exact, except while a trusted statement runs
	tables   map[string]*table
	sessions []*session
	open     []*transaction
	waits    []*wait // in the order in which they began
	tickets  int64   // how many waits have begun
	commits  int64   // how many transactions have committed
	changed  func(text string, s simsql.Session)

	spellings map[string]string     // see admitText
	views     map[string]*statement // see parseView
	tolerated *[]*simsql.Refusal    // see tolerate; nil outside a review

	holds    []hold     // of session locks, oldest first
	spare    []*backend // idle in the pooler
	backends int64      // how many have been started
}

var _ simsql.Engine = (*DB)(nil)

// New makes an empty database.
func New(cfg Config) *DB {
	if cfg.LockWait == 0 && cfg.Kind == dialect.KindMySQL {
		cfg.LockWait = innodbLockWait
	}
	if cfg.Isolation == "" {
		cfg.Isolation = string(readCommitted)
		if cfg.Kind == dialect.KindMySQL {
			cfg.Isolation = string(repeatableRead)
		}
	}
	return &DB{
		cfg: cfg, exact: cfg.Exact, changed: func(string, simsql.Session) {},
		tables: map[string]*table{}, spellings: map[string]string{}, views: map[string]*statement{},
	}
}

// innodb reports whether the model is that of InnoDB.
func (db *DB) innodb() bool { return db.cfg.Kind == dialect.KindMySQL }

// OnChange implements sqlstore.Spontaneous.
func (db *DB) OnChange(f func(text string, s simsql.Session)) { db.changed = f }

// Open implements simsql.Engine.
func (db *DB) Open() (simsql.Session, error) {
	s := db.newSession()
	db.sessions = append(db.sessions, s)
	return s, nil
}

func (db *DB) newSession() *session {
	return &session{db: db, lockWait: db.cfg.LockWait, level: isolation(db.cfg.Isolation)}
}

// View implements simsql.Engine.
func (db *DB) View(query string) ([][]driver.Value, error) {
	a := db.read(simsql.Statement{Text: query}, nil, db.commits)
	return a.Rows, a.Err
}

// read runs a query as a transaction with a snapshot sees it.
func (db *DB) read(s simsql.Statement, tx *transaction, snapshot int64) (a simsql.Answer) {
	a.Err = db.catch(func() {
		r := &running{db: db, st: db.parseView(s), tx: tx, snapshot: snapshot}
		a = r.query()
	})
	return a
}

// parseView parses a query without arguments only once, because a run repeats its views after every
// statement. The result stays valid, since no statement drops a table or changes its columns.
func (db *DB) parseView(s simsql.Statement) *statement {
	reusable := len(s.Args) == 0
	if st := db.views[s.Text]; st != nil && reusable {
		return st
	}
	st := db.parse(s)
	if st.verb != "SELECT" || st.table == nil {
		unsupported(0, "add FROM and a table", "a rule that reads no table")
	}
	st.lock = noLock
	if reusable {
		db.views[s.Text] = st
	}
	return st
}

// Run executes statements outside any session, for example a schema. It fails if one would wait.
func (db *DB) Run(statements ...string) error {
	s := db.newSession()
	for _, text := range statements {
		if err := s.runAtOnce(simsql.Statement{Text: text}); err != nil {
			return err
		}
	}
	return nil
}

// Prepare is like Run for one statement with arguments.
func (db *DB) Prepare(s simsql.Statement) error { return db.newSession().runAtOnce(s) }

func (s *session) runAtOnce(st simsql.Statement) error {
	err := fmt.Errorf("%q waits", st.Text)
	s.Do(st, func(a simsql.Answer) { err = a.Err })
	s.db.abandon(s.sent)
	return err
}

// AbandonWaits ends the statements that wait, without an answer, as the death of the server does.
func (db *DB) AbandonWaits() { db.abandon(func(*wait) bool { return true }) }

// Close implements simsql.Engine. It abandons running statements.
func (db *DB) Close() {
	db.AbandonWaits()
	for _, s := range db.sessions {
		s.closed = true
	}
	db.sessions = nil
}

// LockedBy implements sqlstore.RowLocker: the session that has locked the row of
// a table with the given primary key, or nil.
func (db *DB) LockedBy(tableName, key string) simsql.Session {
	if t, ok := db.tables[tableName]; ok {
		for _, e := range t.indexes[0].with([]driver.Value{key}) {
			if tx := e.lock.exclusive; tx != nil {
				return tx.session
			}
		}
	}
	return nil
}

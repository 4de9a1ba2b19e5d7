package sqlstore

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/sim/internal/simserver"
	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/network"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

var (
	// errBroken is a client's error for a broken connection.
	errBroken      = &netError{"the connection to the database is broken", "read"}
	errNotPrepared = errors.New("prepared statements are not supported")
	// errWaits fails a statement that would block outside a run.
	errWaits = errors.New("the statement waits, and nothing runs that could end that")
)

// netError has a text for the timeline, and unwraps to the error that a real
// driver would pass on.
type netError struct{ text, op string }

func (e *netError) Error() string { return e.text }

func (e *netError) Unwrap() error { return &net.OpError{Op: e.op, Net: "tcp", Err: errors.New(e.text)} }

// maxIdle is large enough for a client to keep all its connections.
const maxIdle = 1 << 10

// DB makes the handle of one process. It must be closed after the run.
func (n *Node) DB(proc *kernel.Process) *sql.DB {
	db := sql.OpenDB(connector{n, proc})
	db.SetMaxIdleConns(maxIdle)
	return db
}

// connector implements driver.Connector. Connecting is no part of any lock and
// takes no time.
type connector struct {
	node *Node
	proc *kernel.Process
}

func (c connector) Driver() driver.Driver { return c }

// Open implements driver.Driver.
func (c connector) Open(string) (driver.Conn, error) { return c.Connect(context.Background()) }

func (c connector) Connect(context.Context) (driver.Conn, error) {
	if c.node.net.Kernel().Closing() {
		return nil, simserver.ErrOver
	}
	if c.node.down {
		return nil, errDown
	}
	session, err := c.node.engine.Open()
	if err != nil {
		return nil, err
	}
	cn := &conn{
		node: c.node, session: session, name: c.node.sessionName(c.proc.Name()),
		clk: c.proc.Clock(), link: c.node.net.Dial(c.proc, c.node.Name()), onEnd: func() {},
	}
	c.node.open = append(c.node.open, cn)
	c.node.connOf[session], c.node.clientOf[session] = cn, c.proc.Name()
	cn.link.OnClose(func() { c.node.hangUp(cn) })
	cn.link.OnBreak(cn.lose)
	return cn, nil
}

// sessionName returns the name of a client's next connection: A, A/2, A/3.
func (n *Node) sessionName(client string) string {
	n.conns[client]++
	if count := n.conns[client]; count > 1 {
		return fmt.Sprintf("%s/%d", client, count)
	}
	return client
}

// conn is the client's end of a connection. database/sql sends one statement at a time on it.
type conn struct {
	node     *Node
	name     string // of its session
	link     *network.Link
	session  simsql.Session
	clk      clock.Clock
	done     clock.Event // of the statement under way
	broken   bool
	orphaned bool                // the client is gone, but its statement still waits
	pending  *network.Request    // waits at the server
	recorded trace.SessionChange // as last recorded
	outline  simsql.Outline      // of recorded
	onEnd    func()              // called when the server ends the session; may be called twice

	tx          progress
	uncommitted []int // the steps at which the open transaction has written to a resource
	rechecks    bool  // the next statement takes no time; see grantedAfterWait
}

var (
	_ driver.ExecerContext  = (*conn)(nil)
	_ driver.QueryerContext = (*conn)(nil)
	_ driver.ConnBeginTx    = (*conn)(nil)
	_ driver.Validator      = (*conn)(nil)
)

// lose handles a broken connection at the client.
func (c *conn) lose() {
	c.broken = true
	if c.done != nil {
		c.done.Set()
	}
}

// IsValid implements driver.Validator.
func (c *conn) IsValid() bool { return !c.broken }

func (c *conn) Close() error {
	if !c.node.net.Kernel().Closing() {
		c.link.Close()
	}
	return nil
}

func (c *conn) Prepare(string) (driver.Stmt, error) { return nil, errNotPrepared }

func (c *conn) ExecContext(ctx context.Context, statement string, args []driver.NamedValue) (driver.Result, error) {
	a, err := c.do(ctx, simsql.Statement{Text: withoutNames(statement, args), Args: simsql.Values(args)})
	return simsql.Result(a), err
}

func (c *conn) QueryContext(ctx context.Context, statement string, args []driver.NamedValue) (driver.Rows, error) {
	a, err := c.do(ctx, simsql.Statement{Text: withoutNames(statement, args), Args: simsql.Values(args), Query: true})
	if err != nil {
		return nil, err
	}
	return simsql.Rows(a), nil
}

func (c *conn) Begin() (driver.Tx, error) { return c.BeginTx(context.Background(), driver.TxOptions{}) }

// BeginTx implements driver.ConnBeginTx. Only the plain row lock asks for a level, and SQLite has none to choose.
func (c *conn) BeginTx(ctx context.Context, opts driver.TxOptions) (driver.Tx, error) {
	begin := "BEGIN"
	if level := sql.IsolationLevel(opts.Isolation); level != sql.LevelDefault && c.node.cfg.LockTable != "" {
		begin += " ISOLATION LEVEL " + strings.ToUpper(level.String())
	}
	_, err := c.do(ctx, simsql.Statement{Text: begin})
	return tx{c}, err
}

// do sends a statement and waits for the answer. If ctx ends first, it gives up the connection as
// real drivers do, because the answer may still arrive.
func (c *conn) do(ctx context.Context, s simsql.Statement) (_ simsql.Answer, err error) {
	defer failWhenOver(&err)
	switch {
	case c.node.net.Kernel().Closing():
		return simsql.Answer{}, simserver.ErrOver
	case c.broken:
		return simsql.Answer{}, driver.ErrBadConn // nothing was sent
	}
	if err := c.link.Client().ContextErr(ctx); err != nil {
		return simsql.Answer{}, err
	}
	if isSetting(s.Text) || c.rechecks || !c.node.net.Kernel().InTask() {
		c.rechecks = false
		return c.setup(s)
	}
	r, texts := request(c.node.readable(s))
	r.Op = c.op(s, texts.row)
	r.Op.Terms = c.terms(texts, r.Op)
	a, err := c.exchange(ctx, r, s, c.node.abbreviations(texts))
	c.rechecks = grantedAfterWait(s, a)
	return a, err
}

// exchange sends the request that carries a statement, and waits for the answer.
func (c *conn) exchange(ctx context.Context, r *network.Request, s simsql.Statement, short []string) (simsql.Answer, error) {
	var answer *simsql.Answer
	done := c.clk.NewEvent()
	c.done = done
	w, _ := ctx.Value(writerKey{}).(*writing)
	c.link.Send(r, func() {
		c.node.execute(c, r, s, w, func(a simsql.Answer) { answer = &a; done.Set() })
	})
	c.node.rec.Abbreviate(r.ID, short)
	if err := done.Wait(ctx, clock.NoLimit); err != nil {
		r.GiveUp()
		c.broken = true
		return simsql.Answer{}, err
	}
	if answer == nil {
		return simsql.Answer{}, errBroken
	}
	c.broken = c.broken || answer.Last
	return *answer, answer.Err
}

// failWhenOver turns the panic that unwinds a task at the end of a run into an
// error. Every method of the driver that can wait defers it: database/sql keeps
// locks through a panic, and a deferred rollback would wait for them for ever.
func failWhenOver(err *error) {
	switch r := recover(); {
	case r == nil:
	case kernel.Unwinding(r):
		*err = simserver.ErrOver
	default:
		panic(r)
	}
}

// isSetting reports whether a statement only says how the connection is to
// behave.
func isSetting(statement string) bool {
	return slices.Contains([]string{"PRAGMA", "SET"}, command(statement))
}

// setup executes a statement at once and unrecorded.
func (c *conn) setup(s simsql.Statement) (answer simsql.Answer, err error) {
	err = errWaits
	c.session.Do(withoutCatalogue(s), func(a simsql.Answer) { answer, err = a, a.Err })
	c.broken = c.broken || answer.Last
	return answer, err
}

// tx implements driver.Tx.
type tx struct{ c *conn }

func (t tx) Commit() error { return t.end("COMMIT") }

func (t tx) Rollback() error { return t.end("ROLLBACK") }

func (t tx) end(how string) error {
	_, err := t.c.do(context.Background(), simsql.Statement{Text: how})
	return err
}

// writerKey is the context key of [Writing].
type writerKey struct{}

// Writing returns a context whose next change of the table is recorded as w, with its
// result. The caller may complete w until then. The database does not see it.
func Writing(ctx context.Context, table string, w *trace.Write) context.Context {
	return context.WithValue(ctx, writerKey{}, &writing{table: table, write: w})
}

// Changing is like [Writing] for statements whose result the caller does not know. Each has one text argument,
// which names a row of the view. The write gets that row's name and new value. The engine must be [simsql.Observed].
func Changing(ctx context.Context, table, view, grant string) context.Context {
	return context.WithValue(ctx, writerKey{}, &writing{table: table, view: view, write: &trace.Write{Grant: grant}})
}

type writing struct {
	table string
	view  string // see [Changing]; empty for [Writing]
	write *trace.Write
}

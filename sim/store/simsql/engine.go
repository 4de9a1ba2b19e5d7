// Package simsql is simulator machinery: it defines the sessions, statements and answers of a simulated
// database. Package sqlstore exports them under aliases; they live here so that an engine builds without the
// simulator's other backends.
package simsql

import (
	"database/sql/driver"
	"fmt"
	"strings"

	"github.com/lockstep-sim/lockstep/base/slicex"
)

// Engine is a database.
type Engine interface {
	// Open begins a session, as a new connection does.
	Open() (Session, error)
	// View runs a query about what is committed, beside all sessions.
	View(query string) ([][]driver.Value, error)
	// Close ends the database. Sessions that are open end with it.
	Close()
}

// Session is one connection at the server.
type Session interface {
	// Do executes a statement and calls done with the answer, later if the statement has to wait
	// for another session.
	Do(s Statement, done func(Answer))
	// Close ends the session. A transaction that is open is rolled back.
	Close()
}

// NoCount stands for the number of changed rows after a statement that has none.
const NoCount = -1

// Statement is what a client sends. Transactions are the statements BEGIN,
// COMMIT and ROLLBACK.
type Statement struct {
	Text string
	Args []driver.Value
	// Query asks for the rows instead of the number of changed rows.
	Query bool
	// Line and Col are the position of a scenario's own statement in its file, from 1; they are 0 for any
	// other. Such a statement has a $variable for each of Args, and the database decides whether it is a query.
	Line, Col int
	// Trusted marks a statement of our own locks. A database that refuses what it may not run exactly runs it anyway.
	Trusted bool
	// Hold asks a [Database] to hold back the statement's [Autocommit], if it has one, until the session's next
	// statement. That has to be COMMIT.
	Hold bool
}

// Autocommit says what has become of a statement outside a transaction that writes, or that locks until it commits.
type Autocommit int

// The states of such a statement. One that fails has the zero value, and so has any other statement.
const (
	Committed Autocommit = iota + 1 // at once; [Statement.Hold] would have held it
	Held                            // it waits for COMMIT
)

// AutocommitCommand names the request that commits a statement which is [Held].
const AutocommitCommand = "AUTOCOMMIT"

// Answer is what the server sends back.
type Answer struct {
	Columns  []string
	Rows     [][]driver.Value
	Affected int64 // changed rows, or NoCount
	Query    bool  // the answer is rows
	Err      error
	Backend  int64 // the server session that a pooler chose, where it matters; otherwise 0
	Last     bool  // the server has closed the connection
	Scanned  bool  // a locking read has locked every row, for want of an index
	// OpenColumn is the first column, counted from 1, in which a real server's first row may have another value,
	// for want of an ORDER BY. It is 0 if there is none.
	OpenColumn int
	// Unchanged means that the statement has assigned a row the values that it had. MySQL leaves it out of Affected.
	Unchanged bool
	// Locked names the rows whose locks the statement has asked for, in order. AnyOrder means that a real server
	// may choose another. Only the built-in database reports them, and only for a scenario's own SQL.
	Locked   []string
	AnyOrder bool
	// Autocommit is set only by a [Database].
	Autocommit Autocommit
	// Inseparable, unless empty, says why a real server cannot pause between the statement's work and its commit,
	// and what to write instead.
	Inseparable string
}

// String returns the answer in a few words.
func (a Answer) String() string {
	switch {
	case a.Err != nil:
		return "error: " + strings.TrimPrefix(a.Err.Error(), "ERROR: ") // PostgreSQL begins with the severity
	case a.Query && len(a.Rows) == 0:
		return "no row"
	case a.Query:
		rows := slicex.Map(a.Rows, a.row)
		if a.Backend != 0 {
			return fmt.Sprintf("%s (session %d)", strings.Join(rows, "; "), a.Backend)
		}
		return strings.Join(rows, "; ")
	case a.Affected == NoCount:
		return "OK"
	case a.Affected == 1:
		return "1 row"
	}
	return fmt.Sprintf("%d rows", a.Affected)
}

// row formats one row with the names of its columns.
func (a Answer) row(values []driver.Value) string {
	parts := make([]string, len(values))
	for i, v := range values {
		parts[i] = Literal(v)
		if name := Abridge(a.Columns[i]); name != "" && name != parts[i] { // a computed column has none
			parts[i] = name + " " + parts[i]
		}
	}
	return strings.Join(parts, ", ")
}

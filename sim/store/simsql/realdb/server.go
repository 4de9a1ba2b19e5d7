// Package realdb is simulator machinery: it runs a scenario's own SQL on a real PostgreSQL or MySQL. It sends
// each statement when the simulator says so, and returns when the server has answered or reports that the
// statement waits for a lock. For the many runs of a puzzle, a [Tape] remembers the answers.
//
// It works only in scratch databases that it creates, and refuses a statement that names anything outside them.
// It is no sandbox: SQL that is built at run time has all rights of the URL's user.
package realdb

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// Warning tells the user what a file can do on the server.
const Warning = "the file's SQL runs with all rights of the URL's user, so use only files that you trust"

// ErrServer is wrapped by the errors of a server that cannot be used. They contain no password.
var ErrServer = errors.New("the database")

// The limits of real time.
const (
	dialLimit   = 5 * time.Second
	answerLimit = 10 * time.Second // for a statement that waits for no lock of the run
)

// scratchPrefix begins the name of every database that the package creates.
const scratchPrefix = "lockstep_scratch_"

// Server is a database server with the scratch databases of this process. It is safe for concurrent use.
type Server struct {
	address lock.Address
	dialect *dialect
	dial    dialer
	owner   string // begins the names of its databases, and marks its first connection while the process lives
	user    string // as GRANT spells it
	left    []string
	others  []string // the databases that a statement could name, in lower case

	connected time.Time
	product   string        // see [Server.Product]
	settings  string        // see [Server.Settings]
	level     string        // see [Server.Level]
	recorders chan struct{} // has an element for each [recorder] that is open

	creating sync.Mutex // held while a database is created, and while all are dropped
	admin    *link      // in no scratch database

	mu      sync.Mutex
	links   map[*link]bool
	count   int // of the databases that it has tried to create
	created []string
	free    []*scratch
	layouts map[string]layout // by the key of their file
	failure error             // that makes the server useless, or errClosed
}

var errClosed = fmt.Errorf("%w is closed: %w", ErrServer, context.Canceled)

// StoreOf returns the store of a URL as scenarios name it, "postgres" or "mysql". It sends nothing.
func StoreOf(url string) (string, error) {
	a, err := lock.ParseAddress(url)
	store := map[string]string{"postgres": "postgres", "postgresql": "postgres", "mysql": "mysql"}[a.Scheme]
	switch foreign := foreignURL(url); {
	case store == "" && foreign != nil:
		return "", foreign
	case strings.Contains(url, "://") && err != nil:
		return "", aboutURL(err)
	case store == "" || len(a.Hosts) != 1:
		return "", errors.New("the URL must have the form postgres://USER:PASSWORD@HOST:PORT or mysql://USER:PASSWORD@HOST:PORT")
	}
	return store, nil
}

// foreignURL says what to write in place of a URL of JDBC, SQLAlchemy or Rails, or returns nil for any other.
// It repeats nothing of the URL, in which a password could be anywhere.
func foreignURL(url string) error {
	rest, isJDBC := strings.CutPrefix(strings.ToLower(url), "jdbc:")
	scheme, _, _ := strings.Cut(rest, "://")
	product, _, hasDriver := strings.Cut(scheme, "+")
	store := map[string]string{
		"postgres": "postgres", "postgresql": "postgres", "postgis": "postgres",
		"mysql": "mysql", "mysql2": "mysql", "trilogy": "mysql", "mariadb": "mysql",
	}[product]
	switch {
	case store == "":
		return nil
	case isJDBC:
		return fmt.Errorf("write %s://USER:PASSWORD@HOST:PORT in place of JDBC's URL, without its parameters", store)
	case hasDriver:
		return fmt.Errorf(`begin the URL with %s://, without the "+" and the driver's name`, store)
	}
	return fmt.Errorf("begin the URL with %s://", store)
}

// aboutURL removes the words about a lock from an error of package lock.
func aboutURL(err error) error {
	return errors.New(strings.TrimPrefix(err.Error(), lock.ErrInvalid.Error()+": "))
}

// Connect checks that the server at a URL answers, and that its user has the necessary rights. The caller
// must close the server.
func Connect(ctx context.Context, url string) (*Server, error) {
	store, err := StoreOf(url)
	if err != nil {
		return nil, err
	}
	s := &Server{owner: scratchPrefix + strings.ToLower(rand.Text()[:10]), links: map[*link]bool{}, dialect: &postgres}
	s.layouts = map[string]layout{}
	s.address, _ = lock.ParseAddress(url) // StoreOf has parsed it
	if store == "mysql" {
		s.dialect = &mySQL
	}
	if s.dial, err = s.dialect.dialer(s.address, url); err == nil {
		err = s.start(ctx)
	}
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

func (s *Server) start(ctx context.Context) (err error) {
	if s.admin, err = s.connect(ctx, "", false); err != nil {
		return err
	}
	about, err := s.admin.run(ctx, fmt.Sprintf(s.dialect.introduce, s.owner))
	if err != nil {
		return s.fail(ctx, err)
	}
	s.user = s.dialect.grantee(fmt.Sprint(about[0][0]))
	if strings.Contains(fmt.Sprint(about[0][1]), "MariaDB") {
		s.dialect = &mariaDB
	}
	s.product = strings.TrimSpace(s.dialect.product + " " + versionNumber.FindString(fmt.Sprint(about[0][1])))
	s.connected, s.recorders = time.Now(), make(chan struct{}, s.dialect.recorders)
	settings, err := s.admin.run(ctx, s.dialect.settings)
	if err != nil {
		return s.fail(ctx, err)
	}
	s.settings = fmt.Sprintf("%.16x", sha256.Sum256(fmt.Append(nil, about[0][1], settings)))
	for _, row := range settings {
		if row[0] == s.dialect.levelSetting {
			s.level = strings.ToLower(strings.ReplaceAll(fmt.Sprint(row[1]), " ", "-"))
		}
	}
	if s.dialect == &mySQL && about[0][2] != int64(1) {
		return fmt.Errorf("%w must run with performance_schema=ON, which shows who waits", ErrServer)
	}
	left, err := s.admin.run(ctx, s.dialect.leftovers)
	if err != nil {
		return s.fail(ctx, err)
	}
	for _, row := range left {
		s.left = append(s.left, fmt.Sprint(row[0]))
	}
	if err := s.listOthers(ctx); err != nil {
		return s.fail(ctx, err)
	}
	_, errWaits := s.dialect.waits(ctx, s.admin, []int64{s.admin.id})
	first, errCreate := s.create(ctx)
	var grants []string
	if isDenied(errCreate) {
		grants = append(grants, fmt.Sprintf(s.dialect.grantCreate, s.user))
	}
	if isDenied(errWaits) {
		grants = append(grants, fmt.Sprintf(s.dialect.grantWaits, s.user))
	}
	if grants != nil {
		return fmt.Errorf("%w's user lacks a right, which an administrator can grant: %s;", ErrServer, strings.Join(grants, "; "))
	}
	if err := errors.Join(errCreate, errWaits); err != nil {
		return s.fail(ctx, err)
	}
	s.giveBack(first)
	return nil
}

// Store returns "postgres" or "mysql".
func (s *Server) Store() string { return s.dialect.store }

var versionNumber = regexp.MustCompile(`\d+(\.\d+)+`)

// Product returns the server's product and version, such as "PostgreSQL 17.2". It has nothing of the URL.
func (s *Server) Product() string { return s.product }

// Settings returns a digest of the server's version, and of the settings on which its answers can depend, such as the
// collation and the time zone.
func (s *Server) Settings() string { return s.settings }

// Level returns the isolation level that the server gives a new connection of the URL, spelled as in [Config.Isolation].
// No run uses it.
func (s *Server) Level() string { return s.level }

// Leftovers names the scratch databases that killed processes have left, and how to drop them. It is
// empty if there are none.
func (s *Server) Leftovers() string {
	if len(s.left) == 0 {
		return ""
	}
	return "a killed process has left scratch databases; to remove them, run: " + s.drops(s.left)
}

func (s *Server) drops(names []string) string {
	statements := slicex.Map(names, func(name string) string { return fmt.Sprintf(s.dialect.drop, name) + ";" })
	return strings.Join(statements, " ")
}

// fail returns a short error for a server that has not answered, and gives the server up. If ctx has ended,
// only its run is over.
func (s *Server) fail(ctx context.Context, cause error) error {
	if err := ended(ctx); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.failure == nil {
		s.failure = s.describe(cause)
	}
	return s.failure
}

// ended is like ctx.Err. A socket can notice a deadline before the context does.
func ended(ctx context.Context) error {
	if deadline, ok := ctx.Deadline(); ok && !time.Now().Before(deadline) {
		<-ctx.Done()
	}
	return ctx.Err()
}

func (s *Server) describe(cause error) error {
	if errors.Is(cause, context.DeadlineExceeded) {
		return fmt.Errorf("%w does not answer", ErrServer)
	}
	text := s.address.Redact(errors.New(shortCause(cause))).Error()
	if errors.Is(cause, errPooler) || strings.HasPrefix(text, "unsupported startup parameter") { // PgBouncer's words
		return errPooler
	}
	return fmt.Errorf("%w has failed: %s", ErrServer, sqltext.Printable(text))
}

// Close ends all runs and drops the scratch databases. Its error names those that are left.
func (s *Server) Close() error {
	s.creating.Lock()
	defer s.creating.Unlock()
	s.mu.Lock()
	links, created := s.links, s.created
	s.links, s.created, s.free, s.failure = nil, nil, nil, errClosed
	s.mu.Unlock()
	for l := range links {
		l.close()
	}
	if len(created) == 0 {
		return nil
	}
	ctx := context.Background()
	l, err := s.open(ctx, "", false)
	if err == nil {
		defer l.close()
		created = slices.DeleteFunc(created, func(name string) bool {
			if err == nil {
				err = s.drop(ctx, l, name)
			}
			return err == nil
		})
	}
	if err != nil {
		return fmt.Errorf("%w; to remove its scratch databases, run: %s", s.describe(err), s.drops(created))
	}
	return nil
}

// drop ends the sessions in a scratch database, and removes it.
func (s *Server) drop(ctx context.Context, l *link, name string) error {
	kills, err := l.run(ctx, fmt.Sprintf(s.dialect.kills, name))
	if err != nil {
		return err
	}
	for _, row := range kills {
		_, _ = l.run(ctx, fmt.Sprint(row[0])) // the session may have ended by itself
	}
	_, err = l.run(ctx, fmt.Sprintf(s.dialect.drop, name))
	return err
}

package realdb

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Tape remembers what a server has answered after each history of statements. A puzzle makes thousands of runs, and
// most of them send only what another has sent before. A run that plays a tape uses the server only from its first
// new statement on. A tape is safe for concurrent use.
//
// Read this file, playback.go and recorder.go for the tape, and history.go, simple.go and dump.go for which histories are equal.
type Tape struct {
	server *Server
	tick   time.Duration // how far MySQL's clock moves with each input
	mu     sync.Mutex    // guards tracks, and the maps of each track and its points
	tracks map[string]*track
	latest atomic.Pointer[track] // that a run has played
}

// NewTape returns an empty tape for a server.
func NewTape(s *Server) *Tape {
	return &Tape{server: s, tick: time.Microsecond, tracks: map[string]*track{}}
}

// InOtherSeconds returns an empty tape on which each statement comes a second after the one before, or nil if that can
// make no difference to the runs of t. On t itself, all of MySQL's statements fall within one second, so two of its
// usual times are equal: an UPDATE of one changes no row, and a unique key on one refuses a second row.
func (t *Tape) InOtherSeconds() *Tape {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, tr := range t.tracks {
		if tr.volatile && !tr.onPostgres {
			return &Tape{server: t.server, tick: time.Second, tracks: map[string]*track{}}
		}
	}
	return nil
}

// Server returns the server that the tape records.
func (t *Tape) Server() *Server { return t.server }

// File is all the SQL of a variant.
type File struct{ Schema, Rules, Steps []simsql.Statement }

func (f File) all() []simsql.Statement { return slices.Concat(f.Schema, f.Rules, f.Steps) }

// key is equal for variants with the same tables, rules and statements, which can share a track.
func (f File) key() string {
	steps := slicex.Map(f.Steps, func(st simsql.Statement) string { return st.Text })
	slices.Sort(steps)
	return fmt.Sprintf("%q %q %q", slicex.Map(f.Schema, keyOf), slicex.Map(f.Rules, keyOf), slices.Compact(steps))
}

func keyOf(st simsql.Statement) string { return fmt.Sprintf("%s %#v", st.Text, st.Args) }

// track is the part of a tape for one [File], isolation level and way of counting rows.
type track struct {
	traits
	start  *frame            // creates the tables
	points map[string]*point // by the text of their history
}

// point is the state of the server after a history.
type point struct {
	history history
	next    map[string]*frame // by the key of their input
}

// frame is what the server does with one input. It never changes once it is on the tape.
type frame struct {
	input   input
	outputs []output
	view    *view // at its end
	to      *point
}

type inputKind int

const (
	sendStatement inputKind = iota
	closeSession
	fireTimer
)

// input is something that a run does to its database.
type input struct {
	kind      inputKind
	number    int // of the session or the timer; each kind is numbered from 0, in the order of first use
	statement simsql.Statement
}

func (in input) key() string {
	return fmt.Sprint(in.kind, in.number, in.statement.Hold, keyOf(in.statement))
}

type outputKind int

const (
	answerStatement outputKind = iota
	endSession
	startTimer
	stopTimer
	noteDoubt
)

// output is a call that the database makes to its run. Each kind uses only some of the fields.
type output struct {
	kind   outputKind
	number int   // as in an input
	view   *view // what the run can ask during the call; nil if it asks nothing

	answer simsql.Answer
	latest *simsql.Answer // see [simsql.Rereader]
	why    string         // the session has ended
	after  time.Duration
	doubt  trace.Fact
}

// view is all that a run can ask its database at one moment.
type view struct {
	data     *data
	sessions []sessionView
}

// data is what is committed.
type data struct {
	rows    []simsql.Row
	state   string                   // see [recorder.rows]
	answers map[string]simsql.Answer // to the rules and to the clients' queries so far, by [keyOf]
	// observed has the observer's last answers, which stand in for a table that a client has locked against reads.
	observed map[string]simsql.Answer
}

// sessionView is a session's state, with numbers in place of the sessions that it waits for.
type sessionView struct {
	state    simsql.SessionState
	blockers []int
}

func (t *Tape) track(key string) *track {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.tracks[key]
}

// addTrack keeps a new track, and returns it, or the one that another run has added meanwhile.
func (t *Tape) addTrack(key string, tr *track) *track {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.tracks[key] == nil {
		t.tracks[key] = tr
	}
	return t.tracks[key]
}

// next returns the frame of an input at a point, or nil if it has not been recorded.
func (t *Tape) next(at *point, in input) *frame {
	key := in.key()
	t.mu.Lock()
	defer t.mu.Unlock()
	return at.next[key]
}

// add puts a frame after another, and sets the point to which it leads.
func (t *Tape) add(tr *track, before, f *frame) {
	h := before.to.history.after(f, before.view, tr.traits)
	key := h.text(func(session int) string { return fmt.Sprint(session) })
	t.mu.Lock()
	defer t.mu.Unlock()
	if tr.points[key] == nil {
		tr.points[key] = &point{history: h, next: map[string]*frame{}}
	}
	f.to = tr.points[key]
	before.to.next[f.input.key()] = f
}

// source is where the runs of a context find their real database.
type source struct {
	server *Server
	tape   *Tape // nil if they use the server directly
}

type sourceKey struct{}

// With returns a context in which scenarios run their own SQL on s, or on the built-in database if s is nil.
func With(ctx context.Context, s *Server) context.Context {
	return context.WithValue(ctx, sourceKey{}, source{server: s})
}

// WithTape is like [With] for the server of a tape, which may be nil too. The runs play and extend the tape.
func WithTape(ctx context.Context, t *Tape) context.Context {
	if t == nil {
		return With(ctx, nil)
	}
	return context.WithValue(ctx, sourceKey{}, source{t.server, t})
}

// From returns the server of a context, or nil.
func From(ctx context.Context) *Server {
	from, _ := ctx.Value(sourceKey{}).(source)
	return from.server
}

// Open returns the database of one run, on the server that ctx must have. The caller has to close it.
func Open(ctx context.Context, cfg Config) (simsql.Database, error) {
	from := ctx.Value(sourceKey{}).(source)
	if from.tape != nil {
		return from.tape.play(ctx, cfg)
	}
	cfg.File = File{} // a run that checks a tape must not share its [layout]
	return from.server.Open(ctx, cfg)
}

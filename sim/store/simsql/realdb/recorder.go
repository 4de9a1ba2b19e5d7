package realdb

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/base/memo"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// recorder makes the frames that one run adds to a tape, in a scratch database. It lasts no longer than that run,
// because the server's own timers would end its waits in real time.
type recorder struct {
	db     *DB
	file   File
	traits traits
	masks  masks
	tick   time.Duration // see [Tape]

	applied  int        // how many of the run's frames the database has gone through, with the start
	sessions []*session // by number
	timers   []func()   // fire them, by number
	queries  []simsql.Statement

	outputs []output // of the current input
	looking bool     // it takes views; without them it catches up faster
	data    *data
	version int64 // of that data
}

// newRecorder returns a recorder whose database has the tables and rows of cfg.File. The caller has to close it.
func (t *Tape) newRecorder(ctx context.Context, cfg Config) (*recorder, error) {
	s := t.server
	if err := refuseChance(cfg.File); err != nil {
		return nil, err
	}
	select {
	case s.recorders <- struct{}{}:
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	r := &recorder{file: cfg.File, masks: newMasks(cfg.File), tick: t.tick, applied: 1}
	var err error
	r.db, err = s.Open(ctx, Config{
		Isolation: cfg.Isolation, Matched: cfg.Matched, File: cfg.File, After: r.startTimer, Unsure: r.doubt,
		Outside: func(f func()) { f() }, Fail: func(error) {}, // the playback does both
	})
	if err != nil {
		<-s.recorders
		return nil, err
	}
	r.db.OnChange(r.sessionEnded)
	if err := r.createTables(); err != nil {
		r.close()
		return nil, err
	}
	return r, nil
}

func (r *recorder) createTables() error {
	r.pinClock(r.db.observer, "")
	for _, st := range r.file.Schema {
		if err := r.db.Prepare(st); err != nil {
			return simsql.Locate(st, err)
		}
	}
	for _, st := range slices.Concat(r.file.Rules, r.file.Steps) {
		if err := r.db.Check(st); err != nil {
			return simsql.Locate(st, err)
		}
	}
	return r.db.failure
}

func (r *recorder) close() {
	r.db.Close()
	<-r.db.server.recorders
}

// start returns the first frame of a new track, and finds the track's traits.
func (r *recorder) start() (*frame, error) {
	file := r.file // the track outlasts r
	obstacle := r.db.obstacle(file)
	r.setTraits(traits{
		obstacle: obstacle, rowsShowAll: obstacle == "" && !slices.ContainsFunc(file.all(), usesSession),
		volatile: r.masks.needed, onPostgres: r.db.dialect == &postgres,
		dependsOnTime: memo.Of(func(stamped string) bool {
			return dependsOnTime(file, strings.FieldsFunc(stamped, func(c rune) bool { return c == '\n' }))
		}),
	})
	r.looking = true
	f, err := r.newFrame(input{})
	if err == nil && r.traits.simple() && r.db.unused == nil {
		r.db.server.keepLayout(file, newLayout(file, r.db.tables, f.view.data.rows))
	}
	return f, err
}

func (r *recorder) setTraits(t traits) { r.traits, r.db.anyStatementShows = t, !t.simple() }

// record returns the frame of an input that follows the frames which a run has played.
func (r *recorder) record(played []*frame, in input) (*frame, error) {
	if err := r.catchUp(played); err != nil {
		return nil, err
	}
	r.looking = true
	r.apply(in)
	return r.newFrame(in)
}

func (r *recorder) newFrame(in input) (*frame, error) {
	v := r.look() // it can add a doubt to the outputs
	return &frame{input: in, outputs: r.outputs, view: v}, r.db.failure
}

// catchUp brings the database to where the run is. It fails unless the server repeats all that the tape has told the run.
func (r *recorder) catchUp(played []*frame) error {
	if r.applied == len(played) && r.data != nil {
		return nil
	}
	r.looking = false
	for _, f := range played[r.applied:] {
		r.apply(f.input)
		if first, now := outputsText(f.outputs), outputsText(r.outputs); first != now {
			return cmp.Or(r.db.failure, unrepeated(f.input))
		}
	}
	last := played[len(played)-1]
	r.data, r.version = last.view.data, r.db.version
	r.db.answers = maps.Clone(r.data.observed)
	if rows, _ := r.rows(); !slices.EqualFunc(rows, r.data.rows, sameRow) {
		return cmp.Or(r.db.failure, differentRows(rows, r.data.rows))
	}
	return r.db.failure
}

// outputsText returns the answers and the timers among some outputs.
func outputsText(outputs []output) string {
	var text strings.Builder
	for _, out := range outputs {
		switch out.kind {
		case answerStatement:
			fmt.Fprintln(&text, out.number, answerText(out.answer))
		case startTimer:
			fmt.Fprintln(&text, out.after)
		}
	}
	return text.String()
}

func rowText(row simsql.Row) string {
	return fmt.Sprintf("%s (%s)", row.Table, simsql.Tuple(slices.Concat(row.Key, row.Values)))
}

func sameRow(a, b simsql.Row) bool {
	return a.Table == b.Table && slices.Equal(a.Key, b.Key) && slices.Equal(a.Values, b.Values)
}

const doesNotRepeat = "the same statements in the same order do not always give the same result: "

func unrepeated(in input) error {
	what := "the end of a wait or of a connection"
	if in.kind == sendStatement {
		what = simsql.OneLine(in.statement.Text)
	}
	return &simsql.Refusal{Why: doesNotRepeat + "the answers differ at " + what}
}

func differentRows(a, b []simsql.Row) error {
	same := 0
	for same < min(len(a), len(b)) && sameRow(a[same], b[same]) {
		same++
	}
	first := slices.Concat(a[same:], b[same:])[0]
	return &simsql.Refusal{Why: doesNotRepeat + "the tables differ at the row " + sqltext.Printable(rowText(first))}
}

// apply gives an input to the database, and leaves its outputs in r.outputs.
func (r *recorder) apply(in input) {
	r.outputs = nil
	r.applied++
	switch {
	case r.db.failure != nil:
	case in.kind == fireTimer:
		r.timers[in.number]()
	case in.kind == closeSession:
		r.sessions[in.number].Close()
	default:
		r.send(in.number, in.statement)
	}
}

func (r *recorder) send(number int, st simsql.Statement) {
	if number == len(r.sessions) {
		opened, err := r.db.Open()
		if err != nil { // the database has failed
			return
		}
		r.sessions = append(r.sessions, opened.(*session))
	}
	if dependsOnTimeArgument(st) {
		r.doubtClock()
	}
	s := r.sessions[number]
	r.pinClock(s.link, sqltext.Outline(st.Text))
	s.Do(r.masks.restore(st), func(a simsql.Answer) { r.answered(number, st, a) })
}

func (r *recorder) answered(number int, st simsql.Statement, a simsql.Answer) {
	if hasUnfitValue(st, a.Err) {
		a.Err = rejected(a.Err)
	}
	if _, refused := errors.AsType[*simsql.Refusal](a.Err); refused {
		r.db.ok(simsql.Locate(st, a.Err))
		return
	}
	out := output{kind: answerStatement, number: number, answer: r.masks.forSession(number, a)}
	if whole, _ := simsql.WithoutLimits(st); a.Err == nil && r.isRepeatable(whole) {
		r.queries = append(r.queries, st, whole) // the second shows whether a commit has only moved rows
	}
	out.view = r.look()
	if r.looking && a.Err == nil && a.Query {
		if latest, known := r.sessions[number].Reread(r.masks.restore(st)); known {
			out.latest = new(r.masks.hide(latest))
		}
	}
	r.outputs = append(r.outputs, out)
}

// hasUnfitValue reports whether a statement has failed because a value does not suit its column. A write that always
// fails so would keep any rule. The errors of arithmetic and of a variable that is NULL can come from a race.
func hasUnfitValue(st simsql.Statement, err error) bool {
	const dataException, divisionByZero, nullViolation = "22", "22012", "23502"              // SQLSTATEs
	const badNull, truncated, noDefault, wrongValue, overflow = 1048, 1265, 1364, 1366, 1690 // MySQL's numbers
	switch code := state(err); {
	case code == divisionByZero, isMySQL(err, overflow):
		return false
	case code == nullViolation, isMySQL(err, badNull):
		return !slices.Contains(st.Args, nil)
	default:
		return strings.HasPrefix(code, dataException) || isMySQL(err, truncated, noDefault, wrongValue)
	}
}

// isRepeatable reports whether the observer can ask a client's query, and gets the same answer from the same data.
func (r *recorder) isRepeatable(st simsql.Statement) bool {
	outline := sqltext.Outline(withoutLockingClause(st.Text))
	return r.traits.simple() && isPlainRead(outline) && !unrepeatable.MatchString(outline)
}

func (r *recorder) sessionEnded(why string, s simsql.Session) {
	out := output{kind: endSession, number: r.numberOf(s), why: why, view: r.look()}
	r.outputs = append(r.outputs, out)
}

func (r *recorder) numberOf(s simsql.Session) int { return slices.Index(r.sessions, s.(*session)) }

func (r *recorder) startTimer(d time.Duration, do func()) (cancel func()) {
	number := len(r.timers)
	r.timers = append(r.timers, do)
	r.outputs = append(r.outputs, output{kind: startTimer, number: number, after: d})
	return func() { r.outputs = append(r.outputs, output{kind: stopTimer, number: number}) }
}

func (r *recorder) doubtClock() { r.db.note(trace.NewFact("unsure-clock", r.db.dialect.store)) }

func (r *recorder) doubt(why trace.Fact) {
	switch why.ID() {
	case "unsure-function": // its values are masked, or fail to repeat, or [dependsOnTime] finds them
	case "unsure-timer": // the tape would repeat an accident
		r.db.ok(&simsql.Refusal{Why: why.String() + ": try again on a less busy machine, or with longer timeouts"})
	default:
		r.outputs = append(r.outputs, output{kind: noteDoubt, doubt: why})
	}
}

// look returns the current view, or nil if the recorder is not looking.
func (r *recorder) look() *view {
	if !r.looking {
		return nil
	}
	if r.data == nil || r.version != r.db.version {
		r.data, r.version = &data{answers: map[string]simsql.Answer{}}, r.db.version
		r.data.rows, r.data.state = r.rows()
		for _, rule := range r.file.Rules {
			r.data.answers[keyOf(rule)] = r.db.Query(rule)
		}
		r.data.observed = maps.Clone(r.db.answers)
		if r.masks.needed && r.traits.dependsOnTime(strings.Join(r.stampedColumns(), "\n")) {
			r.doubtClock()
		}
	}
	for _, query := range r.queries {
		r.repeat(query)
	}
	v := &view{data: r.data}
	for _, s := range r.sessions {
		state := s.State()
		blockers := slicex.Map(state.For, r.numberOf)
		state.For = nil
		v.sessions = append(v.sessions, sessionView{state, blockers})
	}
	return v
}

// repeat adds the answer that the committed data give to a client's query, unless r.data has it.
func (r *recorder) repeat(query simsql.Statement) {
	key := keyOf(query)
	if _, known := r.data.answers[key]; known {
		return
	}
	r.data = new(*r.data) // earlier views have the old one
	r.data.answers = maps.Clone(r.data.answers)
	query = r.masks.restore(query)
	query.Text = withoutLockingClause(query.Text)
	r.data.answers[key] = r.masks.hide(r.db.Query(query))
}

// rows returns the committed rows with their masks, in an order that does not depend on the masked values.
// It also returns a digest of their [masks.stateOf].
func (r *recorder) rows() (rows []simsql.Row, state string) {
	rows, err := r.db.Rows()
	if !r.db.ok(err) {
		return nil, ""
	}
	state = fmt.Sprintf("%x", sha256.Sum256([]byte(r.masks.stateOf(rows))))
	for i, row := range rows {
		rows[i].Key, rows[i].Values = r.masks.hideRow(row.Key), r.masks.hideRow(row.Values)
		rows[i].Columns = slicex.Map(r.db.table(row.Table).values, unquoted)
	}
	slices.SortStableFunc(rows, func(a, b simsql.Row) int { return strings.Compare(rowText(a), rowText(b)) })
	return rows, state
}

// stampedColumns returns the columns in which r.data has a time of the run, or its date.
func (r *recorder) stampedColumns() (stamped []string) {
	for _, row := range r.data.rows {
		t, values := r.db.table(row.Table), slices.Concat(row.Key, row.Values)
		for i, column := range slices.Concat(t.key, t.values) {
			if i < len(values) && (IsMaskedTime(values[i]) || r.masks.hasUnspeltDate(values[i])) {
				stamped = append(stamped, unquoted(column))
			}
		}
	}
	return slicex.Unique(stamped)
}

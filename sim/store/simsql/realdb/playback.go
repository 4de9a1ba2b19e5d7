package realdb

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// playback is the database of a run that plays a tape. It is not safe for concurrent use.
type playback struct {
	ctx   context.Context // of the run
	cfg   Config
	tape  *Tape
	track *track

	played   []*frame  // the first is the track's start
	recorder *recorder // nil until the tape lacks a frame
	over     bool      // it has failed, or is closed

	view     *view
	version  int64
	sessions []*playedSession // by number
	timers   map[int]func()   // cancel them, by number
	changed  func(text string, s simsql.Session)
}

// play returns a database that already has the tables and rows of cfg.File.
func (t *Tape) play(ctx context.Context, cfg Config) (simsql.Database, error) {
	p := &playback{ctx: ctx, cfg: cfg, tape: t, timers: map[int]func(){}}
	key := fmt.Sprint(cfg.Isolation, cfg.Matched, cfg.File.key())
	p.track = t.track(key)
	if p.track == nil {
		var err error
		cfg.Outside(func() { p.track, err = p.recordStart() })
		if err != nil {
			p.Close()
			return nil, err
		}
		p.track = t.addTrack(key, p.track)
	}
	t.latest.Store(p.track)
	p.deliver(p.track.start)
	return p, nil
}

func (p *playback) recordStart() (tr *track, err error) {
	if p.recorder, err = p.tape.newRecorder(p.ctx, p.cfg); err != nil {
		return nil, err
	}
	start, err := p.recorder.start()
	if err != nil {
		return nil, err
	}
	start.to = &point{next: map[string]*frame{}}
	return &track{traits: p.recorder.traits, start: start, points: map[string]*point{}}, nil
}

func (p *playback) last() *frame { return p.played[len(p.played)-1] }

// take gives the run the outputs of an input, or ends the run.
func (p *playback) take(in input) {
	if p.over {
		return
	}
	f := p.tape.next(p.last().to, in)
	if f == nil {
		var err error
		p.cfg.Outside(func() { f, err = p.record(in) })
		if err != nil {
			p.over = true
			p.cfg.Fail(err)
			return
		}
	}
	p.deliver(f)
}

// record asks the server about a new input, and adds its frame to the tape.
func (p *playback) record(in input) (f *frame, err error) {
	if p.recorder == nil {
		if p.recorder, err = p.tape.newRecorder(p.ctx, p.cfg); err != nil {
			return nil, err
		}
		p.recorder.setTraits(p.track.traits)
	}
	if f, err = p.recorder.record(p.played, in); err != nil {
		return nil, err
	}
	p.tape.add(p.track, p.last(), f)
	return f, nil
}

// deliver makes the calls of a frame.
func (p *playback) deliver(f *frame) {
	p.played = append(p.played, f)
	for _, out := range f.outputs {
		p.show(out.view)
		switch out.kind {
		case answerStatement:
			s := p.sessions[out.number]
			s.latest = out.latest
			s.done(out.answer)
		case endSession:
			p.changed(out.why, p.sessions[out.number])
		case startTimer:
			p.timers[out.number] = p.cfg.After(out.after, func() { p.take(input{kind: fireTimer, number: out.number}) })
		case stopTimer:
			p.timers[out.number]()
		case noteDoubt:
			p.cfg.Unsure(out.doubt)
		}
	}
	p.show(f.view)
}

func (p *playback) show(v *view) {
	if v == nil {
		return
	}
	if p.view == nil || p.view.data != v.data {
		p.version++
	}
	p.view = v
}

// OnChange implements sqlstore.Spontaneous.
func (p *playback) OnChange(f func(text string, s simsql.Session)) { p.changed = f }

// Prepare implements simsql.Database. The track's start has run the statement.
func (*playback) Prepare(simsql.Statement) error { return nil }

// Check implements simsql.Database. The track's start has checked the statement.
func (*playback) Check(simsql.Statement) error { return nil }

// Version implements simsql.Database.
func (p *playback) Version() int64 { return p.version }

// Rows implements simsql.Database.
func (p *playback) Rows() ([]simsql.Row, error) { return p.view.data.rows, nil }

// Query implements simsql.Database for the rules, and for the clients' queries that the recorder has repeated.
func (p *playback) Query(st simsql.Statement) simsql.Answer {
	if a, known := p.view.data.answers[keyOf(st)]; known {
		return a
	}
	return simsql.Answer{Err: errors.ErrUnsupported}
}

// RepeatsQueries implements simsql.Repeater.
func (*playback) RepeatsQueries() {}

// View implements simsql.Engine. Only the tables of our own locks have views.
func (*playback) View(string) ([][]driver.Value, error) { return nil, errors.ErrUnsupported }

// Open implements simsql.Engine.
func (p *playback) Open() (simsql.Session, error) {
	return &playedSession{playback: p, number: unused}, nil
}

// Close implements simsql.Engine.
func (p *playback) Close() {
	p.over = true
	if p.recorder != nil {
		p.cfg.Outside(p.recorder.close)
		p.recorder = nil
	}
}

// unused is the number of a session that has sent nothing yet.
const unused = -1

// playedSession is a session of a [playback].
type playedSession struct {
	playback *playback
	number   int
	done     func(simsql.Answer) // of its last statement
	latest   *simsql.Answer
	closed   bool
}

// Do implements simsql.Session.
func (s *playedSession) Do(st simsql.Statement, done func(simsql.Answer)) {
	p := s.playback
	if s.number == unused {
		s.number, p.sessions = len(p.sessions), append(p.sessions, s)
	}
	if s.State().State != "" || p.track.simple() && isPlainRead(sqltext.Outline(st.Text)) {
		st.Hold = false // it would have no effect, so the runs with and without it can share this frame
	}
	s.done = done
	p.take(input{sendStatement, s.number, st})
}

// Close implements simsql.Session.
func (s *playedSession) Close() {
	if s.number != unused && !s.closed {
		s.closed = true
		s.playback.take(input{kind: closeSession, number: s.number})
	}
}

// Reread implements simsql.Rereader.
func (s *playedSession) Reread(simsql.Statement) (simsql.Answer, bool) {
	if s.latest == nil {
		return simsql.Answer{}, false
	}
	return *s.latest, true
}

// State implements simsql.Observed.
func (s *playedSession) State() simsql.SessionState {
	v := s.playback.view.session(s.number)
	v.state.For = slicex.Map(v.blockers, func(n int) simsql.Session { return s.playback.sessions[n] })
	return v.state
}

// View implements simsql.Observed. It always fails, as on the server itself.
func (*playedSession) View(string) ([][]driver.Value, error) { return nil, errors.ErrUnsupported }

// session returns the state of a session, which is idle until it has sent something.
func (v *view) session(number int) sessionView {
	if number == unused || number >= len(v.sessions) {
		return sessionView{}
	}
	return v.sessions[number]
}

package schedule

import (
	"cmp"
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/inspect"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// sightings is what the runs of a variant have shown.
type sightings struct {
	orders        inspect.RowOrders // only if a deadlock would break the goal
	deadlock      i18n.Text         // the first; see [puzzle.Remarks]
	broken        bool              // a run has broken the goal
	needsRealTime trace.Fact        // see [runner.NeedsRealTime]
	wrote         bool              // a client has committed a change

	// The rest comes only from the runs of a search.
	loneWrite   bool      // a client has written outside a transaction
	inseparable string    // a statement whose commit cannot be a move of its own, with the reason
	limitedWait int       // the line of a statement that has waited with a timeout, or 0
	timedOut    bool      // such a wait has run out
	statements  []sqlStep // in the order in which they have first ended
}

// sqlStep is a step that has sent SQL. A and B share it if they have the same text at the same index, because a
// search can leave out the orders in which they only trade places.
type sqlStep struct {
	doing
	client    string
	succeeded bool
}

// addRun adds any run of a board.
func (s *sightings) addRun(b *Board, t *trace.Trace) {
	if slices.Contains(b.Rules, "no-conflict-error") {
		s.orders.Add(t)
	}
	s.broken = s.broken || b.damage(t) != nil
	if e := inspect.First(t, func(e *trace.Event) bool { return runner.NeedsRealTime(e.Fact) }); e != nil {
		s.needsRealTime = e.Fact
	}
	s.wrote = s.wrote || inspect.First(t, showsCommit) != nil
	victim := inspect.First(t, func(e *trace.Event) bool { return e.Outcome == trace.OutcomeDeadlock })
	if victim != nil && s.deadlock.IsZero() {
		s.deadlock = textDeadlock.With(victim.Actor, victim.Act().Verb)
	}
}

// addPosition adds the run of a search's position.
func (s *sightings) addPosition(p *position) {
	s.addRun(p.board, p.record.trace)
	seen := p.record.seen
	s.loneWrite = s.loneWrite || seen.LoneWrite
	s.inseparable = cmp.Or(s.inseparable, seen.Inseparable)
	if !p.board.split { // a wait for an automatic commit is too short for any timeout
		s.limitedWait = cmp.Or(s.limitedWait, seen.LimitedWait)
	}
	for e, d := range p.record.events {
		if e.Kind == trace.KindReturn && d.requests > 0 && d.IsSQL() && d.Step != &rollback {
			s.addOutcome(e, d)
		}
	}
}

func (s *sightings) addOutcome(e *trace.Event, d doing) {
	s.timedOut = s.timedOut || d.timedOut || e.Outcome == trace.OutcomeTimeout
	if e.Outcome == trace.OutcomeAborted { // an earlier statement is the one that has failed
		return
	}
	isSame := func(known sqlStep) bool { return known.index == d.index && known.Args[0].Text == d.Args[0].Text }
	i := slices.IndexFunc(s.statements, isSame)
	if i < 0 {
		i, s.statements = len(s.statements), append(s.statements, sqlStep{doing: d, client: e.Actor})
	}
	s.statements[i].succeeded = s.statements[i].succeeded || e.Outcome == trace.OutcomeOK
}

// showsCommit reports whether an event shows a change to a row or to the value of a rule. That need not be a statement's event:
// the rows of a locked table show only once its lock has ended.
func showsCommit(e *trace.Event) bool {
	isData := func(c trace.KeyChange) bool { return c.Use == trace.ObjectData || c.Use == trace.ObjectRule }
	return e.Fact.ID() != "initial-rows" && slices.ContainsFunc(e.Changes, isData)
}

// caveats returns a sentence of plain text for each reason why a board without a win may prove less than its author thinks.
func (s *sightings) caveats(b *Board) (sentences []i18n.Text) {
	for _, st := range s.statements {
		if !st.succeeded {
			sentences = append(sentences, textAlwaysFails.With(st.client, st.Verb.Text, st.Verb.Pos.Line))
		}
	}
	if s.limitedWait > 0 && !s.timedOut && !b.freezes {
		sentences = append(sentences, textNeverTimesOut.With(s.limitedWait))
	}
	return sentences
}

package scene

import (
	"cmp"
	"slices"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/sentence"
	"github.com/lockstep-sim/lockstep/sim/inspect"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// addOwn adds the statements of a scenario's own SQL. A transaction lasts for as long as the database says so.
func (t *transactions) addOwn(x *index, used []string) {
	snapshots := map[int]int{} // by lane: the index of the tag whose statement has taken the current snapshot, until it is marked
	for step, now := range x.replay() {
		for lane, head := range x.lanes {
			if head.role == trace.RoleClient {
				t.open[lane].Set(step, inTransaction(now, head.actor, t.open[lane].At(step-1)))
			}
		}
		e := x.events[step]
		lane, own := x.ownLane(e.Peer)
		if !own || e.Kind != trace.KindExec || e.Actor != x.tl.Database {
			continue
		}
		tag := ownTag(x, step, used)
		if e.Snapshot {
			snapshots[lane] = len(t.tags[lane])
		}
		t.tags[lane] = append(t.tags[lane], tag)
		i, taken := snapshots[lane]
		if taken && e.Answer().Latest != "" {
			t.tags[lane] = markSnapshot(x, t.tags[lane], i)
			delete(snapshots, lane)
		}
		if !t.open[lane].At(step) {
			delete(snapshots, lane)
		}
	}
}

// markSnapshot shows that the statement of tags[i] has taken a snapshot. One that waits takes it before the wait.
func markSnapshot(x *index, tags []Tag, i int) []Tag {
	e := x.events[tags[i].Step]
	mark := Tag{tags[i].Step, TagResult, label("takes-snapshot", commandName(e))}
	wait := slices.IndexFunc(x.events, func(w *trace.Event) bool { return w.Hold != nil && w.Hold.Msg == e.Msg })
	switch {
	case wait >= 0:
		mark.Step = wait
		return slices.Insert(tags, i, mark)
	case e.Request().HeldFor == "" && tags[i].Kind != TagMiss:
		tags[i] = mark
	}
	return tags
}

// inTransaction reports whether a client has an open transaction. A session that waits stays as it was.
func inTransaction(now *Present, actor int, was bool) bool {
	return slices.ContainsFunc(now.world.SessionsOf(now.timeline.Database), func(s trace.SessionChange) bool {
		return s.Actor == now.world.Actors[actor].Name && s.State != "idle" && (s.Waits == "" || was)
	})
}

// ownTag names the statement that a step executes, with its result where that matters.
func ownTag(x *index, step int, used []string) Tag {
	e := x.events[step]
	op, name := e.Request(), label("command", commandName(e))
	switch op.Purpose {
	case trace.PurposeTake:
		name = label("lock")
	case trace.PurposeRelease:
		name = label("unlock")
	}
	kept := byRelevance(x, e, keptFrom(x, e), used)
	ends := op.Detail == trace.DetailCommit || op.Detail == trace.DetailRollback
	switch {
	case e.Effect == trace.EffectFailed:
		return Tag{step, TagFailure, label("statement-fails", name.Text(), sentence.Failure(e))}
	case e.Effect == trace.EffectRefused:
		return Tag{step, TagFailure, label("statement-got", name.Text(), e.Reply)}
	case op.Detail == trace.DetailBegin:
		return Tag{step, TagBegin, name}
	case ends:
		return Tag{step, TagEnd, name}
	case op.Purpose == trace.PurposeTake, op.Purpose == trace.PurposeRelease:
		return Tag{step, TagLock, name}
	case op.Purpose == trace.PurposeWrite && e.Effect == trace.EffectNothing:
		return Tag{step, TagResult, label("statement-got", name.Text(), sentence.Reply(e))}
	case op.Purpose == trace.PurposeWrite:
		return Tag{step, TagWrite, withKeptRow(e, name, kept)}
	case op.Purpose == trace.PurposeRead:
		return queryTag(x, step, kept)
	}
	return Tag{step, TagStatement, withKeptRow(e, name, kept)}
}

// withKeptRow adds to a statement's name the variables that keep a row of its answer, as after RETURNING.
func withKeptRow(e *trace.Event, name sentence.Phrase, kept []trace.Variable) sentence.Phrase {
	if isCount := e.Answer().Rows; isCount || len(kept) == 0 {
		return name
	}
	return label("statement-sets", name.Text(), keptLabel(kept))
}

// queryTag says what a query has returned, and what it has missed.
func queryTag(x *index, step int, kept []trace.Variable) Tag {
	e := x.events[step]
	tag := Tag{step, TagStatement, label("statement-got", commandName(e), sentence.Reply(e))}
	locks := e.Request().Detail == trace.DetailLocking && e.Effect == trace.EffectDone
	switch {
	case len(kept) > 0 && locks:
		tag.Kind, tag.Label = TagResult, label("locks-and", keptLabel(kept))
	case len(kept) > 0:
		tag.Kind, tag.Label = TagResult, keptLabel(kept)
	case locks:
		tag.Label = label("locks-rows")
	}
	if answer := e.Answer(); answer.Latest != "" {
		tag.Kind, tag.Label = TagMiss, label("outdated", tag.Label, latestLabel(x, e))
	} else if len(answer.Uncommitted) > 0 {
		tag.Kind, tag.Label = TagMiss, label("misses", tag.Label, who(answer.Uncommitted))
	}
	return tag
}

// latestLabel words what the committed data would answer to a query, by name if it has several columns.
func latestLabel(x *index, e *trace.Event) any {
	changes := inspect.ChangedColumns(x.tl.Trace, e, e.Answer().Latest)
	if changes == nil {
		return sentence.Latest(e)
	}
	return keptLabel(slicex.Map(changes, func(c inspect.ColumnChange) trace.Variable {
		return trace.Variable{Name: c.Variable, Value: c.New}
	})).Text()
}

// mostKept is the most variables that a label lists without choosing. A longer one would stand far from its dot.
const mostKept = 2

// byRelevance picks the variables for the label of a statement that keeps many: those that another client changes, or
// else those that an "if" tests, or else those that a step uses. If there are none, it returns all.
func byRelevance(x *index, e *trace.Event, kept []trace.Variable, used []string) []trace.Variable {
	if len(kept) < 2 {
		return kept
	}
	for _, names := range [][]string{changedVariables(x, e), testedVariables(x, e), used} {
		matters := func(v trace.Variable) bool { return slices.Contains(names, v.Name) }
		switch relevant := slicex.Filter(kept, matters); {
		case len(relevant) == 0:
		case len(kept) <= mostKept: // a narrow label keeps only the first
			return slicex.Unique(append(relevant, kept...))
		default:
			return relevant
		}
	}
	return kept
}

// changedVariables names the variables of a query that are out of date, or become so with the next commit.
func changedVariables(x *index, e *trace.Event) []string {
	other := e.Answer().Latest
	if other == "" {
		_, other = inspect.NextAnswer(x.tl.Trace, e)
	}
	return slicex.Map(inspect.ChangedColumns(x.tl.Trace, e, other), func(c inspect.ColumnChange) string { return c.Variable })
}

// testedVariables names the variables that a statement's client tests after it.
func testedVariables(x *index, e *trace.Event) (names []string) {
	for later := range inspect.Between(x.tl.Trace, e.Step, x.tl.Len()) {
		if tested := cmp.Or(later.Tested, later.SkippedBy()); tested != nil && later.Actor == e.Peer {
			names = append(names, tested.Name)
		}
	}
	return names
}

// keptLabel lists one or more variables with their values.
func keptLabel(kept []trace.Variable) sentence.Phrase {
	first := label("keeps", kept[0].Name, kept[0].Value)
	if len(kept) == 1 {
		return first
	}
	return label("keeps-more", first, keptLabel(kept[1:]))
}

// keptFrom returns the variables that keep the answer of the statement that e executes.
func keptFrom(x *index, e *trace.Event) []trace.Variable {
	received := x.partOf(e.Msg, trace.KindReceive)
	if received == 0 || e.Request().Learned != trace.LearnedReply {
		return nil
	}
	for _, next := range x.events[received:] {
		if next.Actor == e.Peer && next.Kind == trace.KindReturn {
			return next.AllKept()
		}
	}
	return nil
}

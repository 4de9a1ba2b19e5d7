package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/sentence"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// addOwn adds the statements of a scenario's own SQL. A transaction lasts for as long as the database says so.
func (t *transactions) addOwn(x *index) {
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
		tag := ownTag(x, step)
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
func ownTag(x *index, step int) Tag {
	e := x.events[step]
	op, name := e.Request(), label("command", commandName(e))
	switch op.Purpose {
	case trace.PurposeTake:
		name = label("lock")
	case trace.PurposeRelease:
		name = label("unlock")
	}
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
		return Tag{step, TagWrite, withKeptRow(x, e, name)}
	case op.Purpose == trace.PurposeRead:
		return queryTag(x, step)
	}
	return Tag{step, TagStatement, withKeptRow(x, e, name)}
}

// withKeptRow adds to a statement's name the variables that keep a row of its answer, as after RETURNING.
func withKeptRow(x *index, e *trace.Event, name sentence.Phrase) sentence.Phrase {
	kept := keptFrom(x, e)
	if isCount := e.Answer().Rows; isCount || len(kept) == 0 {
		return name
	}
	return label("statement-sets", name.Text(), keptLabel(kept))
}

// queryTag says what a query has returned, and what it has missed.
func queryTag(x *index, step int) Tag {
	e := x.events[step]
	tag := Tag{step, TagStatement, label("statement-got", commandName(e), sentence.Reply(e))}
	locks := e.Request().Detail == trace.DetailLocking && e.Effect == trace.EffectDone
	switch kept := keptFrom(x, e); {
	case len(kept) > 0 && locks:
		tag.Kind, tag.Label = TagResult, label("locks-and", keptLabel(kept))
	case len(kept) > 0:
		tag.Kind, tag.Label = TagResult, keptLabel(kept)
	case locks:
		tag.Label = label("locks-rows")
	}
	if answer := e.Answer(); answer.Latest != "" {
		tag.Kind, tag.Label = TagMiss, label("outdated", tag.Label, sentence.Latest(e))
	} else if len(answer.Uncommitted) > 0 {
		tag.Kind, tag.Label = TagMiss, label("misses", tag.Label, who(answer.Uncommitted))
	}
	return tag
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

package tui

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
)

// drawEvent draws what happened in a step over the bars of its row.
func (v *laneView) drawEvent(a cells.Area, step int) {
	if step == 0 {
		v.drawStart(a)
		return
	}
	e := v.line.tr.Event(step)
	from, to, ok := v.ends(e)
	if !departs(e) || !ok {
		v.drawBeside(a, e)
		return
	}
	labels := v.named(e.Actor, v.short(v.commands(e.Text), e.Text))
	if e.Kind == trace.KindExec {
		labels = v.named(e.Peer, v.short([]string{e.Reply}, e.Reply))
		v.drawNote(a, e, from, from < to)
	}
	v.drawArrow(a, v.newArrow(step, from, to, labels))
}

// drawStart labels the row before the first step.
func (v *laneView) drawStart(a cells.Area) {
	if len(v.set.lanes) > 0 {
		v.drawLaneText(a, 0, 0, []string{v.tr(txtBeginning)}, dim)
	}
}

// drawBeside writes what happened beside the lane of the actor.
func (v *laneView) drawBeside(a cells.Area, e *trace.Event) {
	i, known := v.line.actors[v.besideWhom(e)]
	if !known {
		sign, look := v.signOf(e)
		v.drawBanner(a, e.Step, sign+" "+v.phrase(e.Text), look|v.labelLook(e.Step))
		return
	}
	if e.State == trace.StateCrashed {
		a.Put(v.set.lanes[v.set.of[i]].x, 0, v.sign.crashed, bad)
	}
	sign, look := v.signOf(e)
	texts := v.happened(e)
	labels := prefixed(sign+" ", texts)
	last := len(texts) - 1
	labels = slices.Insert(labels, last, labels[last], sign+texts[last]) // rather no blank than a cut
	v.drawLaneText(a, v.set.of[i], e.Step, v.named(e.Actor, labels), look)
}

// besideWhom is the actor in whose lane an event stands. The loss of a message
// stands at the store: beside the client it would seem to be known there.
func (v *laneView) besideWhom(e *trace.Event) string {
	inNetwork := e.Kind == trace.KindLost || e.Kind == trace.KindResend
	if i, known := v.line.actors[e.Actor]; known && inNetwork && v.line.header.Actors[i].Role == trace.RoleClient {
		return e.Peer
	}
	return e.Actor
}

// named puts the name of an actor before texts if it shares its lane with others.
func (v *laneView) named(actor string, labels []string) []string {
	if i, known := v.line.actors[actor]; known && v.set.lanes[v.set.of[i]].isGroup() {
		return prefixed(actor+v.tr(txtColon), labels)
	}
	return labels
}

// drawLaneText writes a text right of a lane, up to the next one.
func (v *laneView) drawLaneText(a cells.Area, lane, step int, labels []string, look cells.Look) {
	from := v.edge(lane, step)
	a.Put(from, 0, v.choose(v.after(a, lane)-from, labels...), look|v.labelLook(step))
}

// after is where the room right of a lane ends: before the next one.
func (v *laneView) after(a cells.Area, lane int) int {
	if lane+1 < len(v.set.lanes) {
		return v.set.lanes[lane+1].x - 1
	}
	return a.Width()
}

// drawNote writes what an execution changed beside the store, on the side where
// the answer does not go. A part of it would say nothing: "… =…".
func (v *laneView) drawNote(a cells.Area, e *trace.Event, lane int, left bool) {
	labels := v.changesText(e)
	if len(labels) == 0 {
		return
	}
	from, to := v.edge(lane, e.Step)+1, v.after(a, lane)
	if left {
		if lane == 0 {
			return
		}
		from, to = v.edge(lane-1, e.Step)+1, v.set.lanes[lane].x-1
	}
	if cells.Width(labels[len(labels)-1]) > to-from {
		return
	}
	text := v.choose(to-from, labels...)
	if !left {
		to = from + cells.Width(text)
	}
	a.Put(to-cells.Width(text), 0, text, storeLook|v.labelLook(e.Step))
}

func prefixed(prefix string, texts []string) []string {
	out := make([]string, len(texts))
	for i, s := range texts {
		out[i] = prefix + s
	}
	return out
}

// labelLook marks the text of a step that the search has found.
func (v *laneView) labelLook(step int) cells.Look {
	if v.hits.has(step) {
		return cells.Underline
	}
	return 0
}

// signOf is the mark of a kind of event.
func (v *laneView) signOf(e *trace.Event) (string, cells.Look) {
	switch e.Kind {
	case trace.KindCall:
		return v.sign.call, plain
	case trace.KindReturn:
		return v.sign.ret, plain
	case trace.KindReceive:
		return v.sign.receive, plain
	case trace.KindLost:
		return v.sign.lost, bad
	case trace.KindExpire:
		return v.sign.expire, storeLook
	case trace.KindFault:
		return v.sign.fault, bad
	case trace.KindResume:
		return v.sign.resume, doubtful
	case trace.KindMoment:
		return v.sign.note, dim
	default:
		return v.sign.note, plain
	}
}

// happened says what happened in a step without an arrow, the longest text
// first.
func (v *laneView) happened(e *trace.Event) []string {
	text := v.phrase(e.Text)
	if e.Kind == trace.KindReceive && e.Reply != "" {
		text = e.Reply
	}
	if !granted(e) {
		labels := v.commands(text)
		switch {
		case e.Kind == trace.KindReturn:
			labels = append(labels, brief(text), outcome(brief(text)))
		case e.Kind == trace.KindCall:
			labels = append(labels, withoutOptions(text))
		case e.Kind == trace.KindReceive && e.Reply != "":
			return v.short(labels, e.Reply)
		}
		return v.short(labels, e.Text)
	}
	holds := v.tr(txtHolds)
	return []string{text + v.sign.separator + v.tr(txtNowHolds), text + v.sign.separator + holds, holds}
}

// brief leaves out the reason in the text of an end: "work: skipped" of "work:
// skipped, the lock was not granted".
func brief(text string) string {
	end, _, _ := strings.Cut(strings.ReplaceAll(text, "，", ","), ",")
	return end
}

// withoutOptions leaves out what can be looked up in the step: of "acquire
// timeout=5s write" it is "acquire write" that tells the steps apart.
func withoutOptions(text string) string {
	return strings.Join(slices.DeleteFunc(strings.Fields(text), func(w string) bool { return strings.Contains(w, "=") }), " ")
}

// outcome is what stands behind the name of the action in the text of its end:
// "not-held" in "release: not-held".
func outcome(text string) string {
	for _, colon := range []string{": ", "："} {
		if _, rest, ok := strings.Cut(text, colon); ok {
			return rest
		}
	}
	return text
}

// granted reports whether the actor of a step has been granted a lock by it.
func granted(e *trace.Event) bool {
	return slices.ContainsFunc(e.Beliefs, func(b trace.Belief) bool { return b.Actor == e.Actor && b.Holds })
}

// beliefText says how the belief of the actor has changed in a step; it is empty
// if it has not.
func (s *scene) beliefText(e *trace.Event) string {
	switch {
	case granted(e):
		return s.tr(txtNowHolds)
	case slices.ContainsFunc(e.Beliefs, func(b trace.Belief) bool { return b.Actor == e.Actor }):
		return s.tr(txtHoldsNoMore)
	default:
		return ""
	}
}

// commands are a text and, for where it must be shorter, the same without the
// name of the lock, which is the same in nearly every step. Where there are several
// locks the name tells more than the options behind it.
func (s *scene) commands(text string) []string {
	out := []string{text}
	if command, _, ok := strings.Cut(text, " NX PX "); ok && len(s.line.locks) > 1 {
		out = append(out, command, command[:strings.LastIndex(command, " ")])
	}
	if key := s.line.header.Lock; key != "" && strings.Contains(text, key) {
		out = append(out, strings.ReplaceAll(text, key, s.sign.ellipsis))
	}
	return out
}

// shortKey leaves out of a key what it has in common with that of the lock: of a
// place in a queue the number stays, which tells it from the others.
func (s *scene) shortKey(key string) string {
	lock := s.line.header.Lock
	if rest, inQueue := strings.CutPrefix(key, lock+"/"); inQueue && lock != "" {
		return s.sign.ellipsis + rest
	}
	return s.sign.ellipsis
}

// changesText says what a step changed in its store.
func (s *scene) changesText(e *trace.Event) []string {
	if len(e.Changes) == 0 {
		return nil
	}
	c := e.Changes[0]
	switch {
	case c.Seen > 0 && e.Write == nil: // a check: the resource remembers the token, and its value is the old one
		return nil
	case e.Unreachable(c):
		return []string{s.trf(txtKeyOutOfReach, c.Key), s.tr(txtOutOfReach)}
	case c.Deleted:
		return []string{s.trf(txtKeyDeleted, c.Key), s.trf(txtKeyDeleted, s.shortKey(c.Key)), s.tr(txtDeleted)}
	}
	now := " = " + s.phrase(c.Value)
	value, short := c.Key+now, s.shortKey(c.Key)+now // not "= …" alone, which would seem to be of the owner
	if c.Expires > 0 {
		ttl := s.sign.separator + clockText(c.Expires-e.At)
		return []string{value + ttl, short + ttl, short}
	}
	return []string{value, short}
}

package traceview

import (
	"slices"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// row is a line of the lanes.
type row struct {
	space bool // it is empty, for the time that passes after step
	step  int  // the latest step that it shows
	first int  // the earliest one
	count int  // like steps of a crowd that it stands for
	mixed bool // their replies differ
	apart bool // their requests name different keys
}

// rows returns at most height rows that end at the cursor or, if later steps are shown,
// surround it. If spaced is set, a silence gets an empty row.
func (s *stepView) rows(height int, spaced bool) []row {
	if height <= 0 {
		return nil
	}
	past := s.collect(s.Step, -1, 2*height) // further back, to complete the counts of the top rows
	slices.Reverse(past)
	var future []row
	if s.Future {
		future = s.collect(s.Step+1, 1, height)
	}
	rows := s.interleave(append(past, future...), spaced)
	now := slices.IndexFunc(rows, func(r row) bool { return !r.space && r.step == s.Step })
	end := min(len(rows), max(height, now+1+height/3))
	return rows[max(0, end-height):end]
}

// maxScanned limits the steps that a frame looks at, however long a crowd repeats itself.
const maxScanned = 50_000

// collect returns up to n rows from a step on, in the given direction.
func (s *stepView) collect(from, direction, n int) []row {
	var rows []row
	for i := range maxScanned {
		step := from + i*direction
		if step < 1 || step > s.timeline.Len() {
			break
		}
		flying := step < s.Step && int(s.timeline.Hop(step).Arrives) > s.Step
		if !s.Run.steps[step].lasting && step != s.Step && !flying || s.merge(rows, step) {
			continue
		}
		if len(rows) == n {
			break
		}
		rows = append(rows, row{step: step, first: step, count: 1})
	}
	return rows
}

// merge adds a step to one of the latest rows, if it can share one.
func (s *stepView) merge(rows []row, step int) bool {
	if len(rows) == 0 {
		return false
	}
	if r := &rows[len(rows)-1]; r.first == r.step && s.continues(min(step, r.step), max(step, r.step)) {
		r.first, r.step = min(step, r.step), max(step, r.step)
		return true
	}
	if !s.inCrowd(step) {
		return false
	}
	for i := len(rows) - 1; i >= 0; i-- {
		r := &rows[i]
		gap := max(s.timeline.At(r.first)-s.timeline.At(step), s.timeline.At(step)-s.timeline.At(r.step))
		if gap > longGap || s.Run.steps[r.step].like == 0 {
			break
		}
		if s.inCrowd(r.step) && s.Run.steps[r.step].like == s.Run.steps[step].like && (r.count > 1 || r.first == r.step) {
			r.mixed = r.mixed || s.timeline.Trace.Event(step).Reply != s.timeline.Trace.Event(r.step).Reply
			r.apart = r.apart || target(s.timeline.Trace.Event(step)) != target(s.timeline.Trace.Event(r.step))
			r.first, r.count = min(step, r.first), r.count+1
			return true
		}
	}
	return false
}

// target returns the first argument of a request, which is usually its key.
func target(e *trace.Event) string {
	if args := e.Sent().Args; len(args) > 0 && (e.Kind == trace.KindSend || e.Kind == trace.KindExec) {
		return args[0]
	}
	return ""
}

// continues reports whether a client ends an action in one step and at once begins the
// next in the other.
func (s *stepView) continues(ends, begins int) bool {
	a, b := s.timeline.Trace.Event(ends), s.timeline.Trace.Event(begins)
	nextCall := a.Kind == trace.KindReturn && b.Kind == trace.KindCall && a.Actor == b.Actor
	return nextCall && a.At == b.At && b.State != trace.StateCrashed
}

// inCrowd reports whether a step is a routine one of a client in the shared lane.
func (s *stepView) inCrowd(step int) bool {
	info := s.Run.steps[step]
	return info.like > 0 && info.subject >= 0 && s.plan.shares(int(info.subject))
}

// interleave inserts an empty row for each silence, if spaced is set.
func (s *stepView) interleave(steps []row, spaced bool) []row {
	var rows []row
	for i, r := range steps {
		if i > 0 && spaced && s.timeline.At(r.step)-s.timeline.At(steps[i-1].step) >= longGap {
			rows = append(rows, row{
				space: true, step: max(steps[i-1].step, s.timeline.Trace.StepAt(s.timeline.At(r.step))-1),
			})
		}
		rows = append(rows, r)
	}
	return rows
}

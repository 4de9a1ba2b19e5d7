package scene

import (
	"math"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
)

// Race sets the same crash of a holder, in several variants, on one linear axis from 0 to Until.
type Race struct {
	Crash, Until float64
	Rows         []Handover
}

// Handover is one variant's row of a [Race].
type Handover struct {
	Variant      string
	Holder, Next i18n.Text // the client that crashes, and the one that gets the lock
	Granted      float64   // when Next has the lock
	Wait         i18n.Text // from the crash until then
	Cause        i18n.Text // the event that frees the lock
	Leases       []Drain   // the holder's, if the run has a gauge
}

// Drain is a stretch in which a gauge falls from full to Left, which lies between 0 and 1.
type Drain struct{ From, To, Left float64 }

// raceOf returns the race of a route and its question. It returns nil unless the holder crashes at
// the same time in all variants, and another client follows it.
func raceOf(route []Played) (r *Race, ask i18n.Text) {
	r = &Race{}
	for i, p := range route {
		h, crash, ok := handoverOf(p.Run)
		if !ok || i > 0 && crash != r.Crash {
			return nil, ask
		}
		h.Variant = p.Name
		r.Crash, r.Until, r.Rows = crash, max(r.Until, h.Granted), append(r.Rows, h)
	}
	h, at := r.Rows[0], Rounded(r.Crash)
	return r, clipf("%s crashes at %s. How long until %s has the lock?", "%s 在 %s 时崩溃。%s 要多久才能拿到锁？", h.Holder, at, h.Next)
}

// handoverOf follows the lock from the first crash of its holder, and returns the time of that crash.
func handoverOf(run *Run) (h Handover, crashAt float64, ok bool) {
	i := slices.IndexFunc(run.Incidents, func(in Incident) bool { return in.Kind == IncidentCrash })
	if i < 0 || len(run.Lines) == 0 {
		return h, 0, false
	}
	crash, line := run.Incidents[i], run.Lines[0].Lane
	freed := slices.IndexFunc(line, func(c timeline.Change[int]) bool {
		return c.Step > crash.Step && c.Value != crash.Lane
	})
	next := slices.IndexFunc(run.history.grants, func(g grant) bool { return run.StepOf(g.step) > crash.Step })
	if line.At(crash.Step) != crash.Lane || freed < 0 || next < 0 {
		return h, 0, false
	}
	g, end := run.history.grants[next], line[freed].Step
	crashAt = run.Steps[crash.Step].At
	h = Handover{Holder: run.Lanes[crash.Lane].Name, Next: Plain(g.Actor), Granted: millis(run.history.At(g.step))}
	h.Wait, h.Cause = Plain(Rounded(h.Granted-crashAt)), run.Steps[end].Text
	for _, gauge := range run.Gauges {
		for _, l := range gauge.Leases {
			if l.End <= end {
				to := run.Steps[l.End].At
				from := run.Steps[l.Step].At
				if pinged := min(l.Expires-l.Full, to); pinged-from > 1 { // it stays full until the last ping
					h.Leases, from = append(h.Leases, Drain{from, pinged, 1}), pinged
				}
				h.Leases = append(h.Leases, Drain{from, to, gauge.Level(&l, to)})
			}
		}
	}
	return h, crashAt, true
}

// Ticks returns the times that the axis names, the most important first: the crash, both ends,
// and round times between them.
func (r *Race) Ticks() []float64 {
	const most = 6
	ticks, gap := []float64{r.Crash, 0, r.Until}, math.Pow(10, math.Floor(math.Log10(r.Until)))
	if r.Until/gap <= most/2 {
		gap /= 2
	}
	for at := gap; at < r.Until; at += gap {
		ticks = append(ticks, at)
	}
	return ticks
}

package scene

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// wordedRequest returns the incident of the request that a step executes. A read that finds nothing has not failed.
func wordedRequest(x *index, step int) Incident {
	e, kind := x.events[step], IncidentRequest
	op := e.Request()
	looks := op.Purpose == trace.PurposeRead || op.Detail == trace.DetailLocking || op.HeldFor != ""
	if fails(e) && !(looks && e.Effect == trace.EffectNothing) {
		kind = IncidentDenied
	}
	return incident(kind, ToneQuiet).worded(x, step).withArrow(x, step)
}

// worded adds the labels that say what the request at a step asked, and what it got.
func (in Incident) worded(x *index, step int) Incident {
	e := x.events[step]
	asks, gets := gistOf(x, step)
	if e.Request().Detail == trace.DetailLocking && !fails(e) {
		gets = i18n.Text{} // the line is its result
	}
	if op := e.Request(); op.Purpose == trace.PurposeRead && op.Object == trace.ObjectData && !gets.IsZero() &&
		!fails(e) {
		in.Labels = append(in.Labels, clipf("%s → %s", "%s → %s", asks, gets), clipf("reads %s", "读到 %s", gets), asks)
		return in
	}
	if !gets.IsZero() && (fails(e) || e.Request().Purpose != trace.PurposeWrite && len(e.Violations) == 0) {
		in.Labels, in.Result = append(in.Labels, clipf("%s → %s", "%s → %s", asks, gets)), gets
	}
	in.Labels = append(in.Labels, asks)
	return in
}

package layout

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// tellsStory reports whether an incident's label says something that the story needs, and that its sign
// alone would not. Such a label gets room on the axis, and outlasts all but causes and harms.
func tellsStory(run *scene.Run, in scene.Incident) bool {
	if len(in.Labels) == 0 {
		return false
	}
	aftermath := len(run.Violations) > 0 && run.Steps[in.Step].At > run.Steps[run.Violations[0].Step].At+briefGap
	switch in.Kind {
	case scene.IncidentTurn, scene.IncidentIdle:
		return true
	case scene.IncidentDenied, scene.IncidentFailure:
		return !aftermath
	case scene.IncidentRefusal:
		matters := in.Told && !aftermath || run.Subject == timeline.SubjectRows
		return matters && hasState(run) || isDown(run, in.Step)
	case scene.IncidentBlocked:
		namesWish := in.Tone == scene.ToneQuiet && len(in.Labels) > 1
		onGap := len(run.Rows) > 0 && run.Rows[0].Kind == scene.RowGap
		holds := run.Lanes[in.Lane].Status.At(in.Step) == scene.StatusHolds && run.Subject == timeline.SubjectLock
		narrated := in.Told && (in.To == scene.None || namesWish)
		return narrated || onGap || holds
	case scene.IncidentRequest, scene.IncidentWrite, scene.IncidentDecisive:
		isTarget := func(r scene.Row) bool { return r.Kind == scene.RowData && r.Lane == in.To }
		stored := run.RoleOf(in.To) == trace.RoleStore || slices.ContainsFunc(run.Rows, isTarget)
		matters := !in.Result.IsZero() || stored && (in.Told || len(run.Lines) == 0)
		return matters && !isBackdrop(run, in)
	}
	return false
}

// prepares reports whether an incident is a request of the first holder before its grant, as for a session.
func prepares(run *scene.Run, in scene.Incident) bool {
	if in.Kind != scene.IncidentRequest || len(run.Lines) != 1 || len(run.Lines[0].Lane) < 2 {
		return false
	}
	first := run.Lines[0].Lane[1]
	toLock := run.Subject == timeline.SubjectLock && run.RoleOf(in.To) == trace.RoleStore
	return toLock && in.Lane == first.Value && in.Step < first.Step
}

// isBackdrop reports whether an incident only sets the stage for a late request: an earlier write or try, or
// another's token.
func isBackdrop(run *scene.Run, in scene.Incident) bool {
	i := slices.IndexFunc(run.Incidents, func(o scene.Incident) bool {
		return o.Kind == scene.IncidentDecisive && o.Step > in.Step &&
			run.Lanes[o.Lane].Status.At(o.Step) != scene.StatusHolds
	})
	if i < 0 || len(run.Lines) == 0 {
		return false
	}
	late := run.Incidents[i]
	switch in.Kind {
	case scene.IncidentWrite:
		return in.To == late.To
	case scene.IncidentDecisive:
		return in.Lane == late.Lane && in.Tone == scene.ToneGood
	case scene.IncidentRequest:
		return in.Lane == late.Lane && slices.Equal(in.Labels, late.Labels)
	case scene.IncidentGrant:
		return in.Lane != late.Lane
	}
	return false
}

// wordy returns [Figure.Wordy].
func wordy(run *scene.Run) bool {
	if hasState(run) || run.Gauges != nil && run.Gauges[0].Session {
		return true
	}
	end := storyEnd(run)
	return slices.ContainsFunc(run.Incidents, func(in scene.Incident) bool {
		return tellsStory(run, in) && in.Kind != scene.IncidentDecisive && in.Step <= end
	})
}

// hasState reports whether a run has rows besides the top token of a resource.
func hasState(run *scene.Run) bool {
	return slices.ContainsFunc(run.Rows, func(row scene.Row) bool { return row.Kind != scene.RowToken })
}

// isDown reports whether the only store is down after a step.
func isDown(run *scene.Run, step int) bool {
	return run.Home != scene.None && run.Lanes[run.Home].State.At(step) == trace.StateCrashed
}

package layout

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

var (
	unaware  = i18n.New("unaware", "不知情")
	modeName = i18n.New("%s lock", "%s锁")
	countsOn = i18n.New("%s still counts on it", "%s 仍以为持有")
)

// belief is all that the label of a client's bar depends on.
type belief struct {
	status scene.Status
	mode   i18n.Text
	until  float64         // its deadline, if that lies ahead and no gauge shows it
	left   string          // of its lease while it is paused, to compare with the pause
	wake   *scene.Incident // if it has been woken in this instant
}

func (p planner) beliefAt(i, step int) belief {
	lane := &p.run.Lanes[i]
	b, now := belief{status: lane.Status.At(step)}, p.run.Steps[step].At
	switch b.status {
	case scene.StatusWaits:
		if lane.Woken.At(step) {
			b.wake = p.wakeOf(i, step)
		}
	case scene.StatusHolds, scene.StatusWrong:
		b.mode = lane.Mode.At(step)
		paused := lane.State.At(step) == trace.StatePaused
		if until := lane.Until.At(step); until > now && (p.run.Gauges == nil || paused) {
			b.until = until
		}
		if b.until > 0 && paused {
			b.left = scene.Rounded(b.until - now)
		}
	}
	return b
}

var plainWake = scene.Incident{Labels: []i18n.Text{i18n.New("woken", "被唤醒")}}

// wakeOf returns the incident that says what a client's latest wake-up was good for.
func (p planner) wakeOf(lane, step int) *scene.Incident {
	for i, in := range slices.Backward(p.run.Incidents) {
		if in.Kind == scene.IncidentWake && in.Lane == lane && in.Step <= step && in.Labels != nil {
			return &p.run.Incidents[i]
		}
	}
	return &plainWake
}

// addBeliefs adds each client's bars, and says what it counts on.
func (p planner) addBeliefs() {
	for i := range p.run.Lanes {
		p.addBars(i)
		var beliefs scene.Track[belief]
		var last belief
		for step := range p.run.Steps {
			if b := p.beliefAt(i, step); b != last {
				beliefs.Set(step, b)
				last = b
			}
		}
		for c, end := range spans(p, beliefs) {
			if style, tone, forms := c.Value.label(p.nameOf(i), p.run.Tenure); style != "" {
				if c.Value.status == scene.StatusWrong {
					end = p.rejection(i, c.Step, end)
				}
				p.add(style, i, c.Step, end, tone, forms...)
			}
		}
	}
}

// rejection returns the step between two others at which a resource rejects a client's late write, or else end.
func (p planner) rejection(lane, after, end int) int {
	for step := after + 1; step < end; step++ {
		if s := &p.run.Steps[step]; s.Peer == lane && p.run.RoleOf(s.Lane) == trace.RoleResource && p.run.Succeeds(step) {
			return step
		}
	}
	return end
}

// addBars adds a bar for each status of a client. A wait of a few round trips gets none.
func (p planner) addBars(i int) {
	lane := &p.run.Lanes[i]
	for j, c := range lane.Status {
		switch end := endOf(p, lane.Status, j); c.Value {
		case scene.StatusWaits:
			if p.run.Lasts(lane.Status, j) {
				p.add(StyleWaits, i, c.Step, end, scene.ToneQuiet)
			}
		case scene.StatusWorks:
			p.add(StyleWorks, i, c.Step, end, scene.ToneWrong, p.labelsOf(scene.IncidentOverdue, i, c.Step)...)
		case scene.StatusWrong:
			p.add(StyleWrong, i, c.Step, end, scene.ToneWrong, p.labelsOf(scene.IncidentMistake, i, c.Step)...)
			p.add(StyleBadge, i, c.Step, c.Step, scene.ToneWrong)
		case scene.StatusHolds:
			from := c.Step
			for _, change := range lane.Mode {
				if from < change.Step && change.Step < end {
					p.addHold(i, from, change.Step)
					from = change.Step
				}
			}
			p.addHold(i, from, end)
		}
	}
}

// addHold adds a stretch in which a client holds the lock in one mode.
func (p planner) addHold(i, step, end int) {
	lane := &p.run.Lanes[i]
	switch mode := lane.Mode.At(step); {
	case mode.IsZero():
		p.add(StyleHolds, i, step, end, scene.ToneBelief)
	case lane.Shared.At(step):
		p.add(StyleRead, i, step, end, scene.ToneBelief, modeName.With(mode), mode)
	default:
		p.add(StyleWrite, i, step, end, scene.ToneBelief, modeName.With(mode), mode)
	}
}

// label returns an empty style if the bar says it all.
func (b belief) label(client, tenure i18n.Text) (style Style, tone string, forms []i18n.Text) {
	until := i18n.Sprintf("until %s", "至 %s", scene.Duration(b.until))
	lasting := func(what i18n.Text) []i18n.Text {
		return []i18n.Text{i18n.Sprintf("%s, %s", "%s，%s", what, until), until}
	}
	switch {
	case b.wake != nil:
		return StyleAlarm, b.wake.Tone, b.wake.Labels
	case b.status == scene.StatusWrong && b.until > 0:
		return StyleAlarm, scene.ToneWrong, []i18n.Text{lasting(countsOn.With(client))[0], countsOn.With(client), unaware}
	case b.status == scene.StatusWrong:
		return StyleAlarm, scene.ToneWrong, []i18n.Text{countsOn.With(client), unaware}
	case !b.mode.IsZero() && b.until > 0:
		return StyleLease, "", []i18n.Text{lasting(modeName.With(b.mode))[0], modeName.With(b.mode)}
	case !b.mode.IsZero():
		return StyleLease, "", []i18n.Text{modeName.With(b.mode)}
	case b.left != "":
		left := i18n.Sprintf("%s left", "还剩 %s", b.left)
		return StyleLease, "", []i18n.Text{i18n.Sprintf("%s's %s: %s", "%s 的%s：%s", client, tenure, left), left}
	case b.until > 0:
		return StyleLease, "", lasting(i18n.Sprintf("%s's %s", "%s 的%s", client, tenure))
	}
	return "", "", nil
}

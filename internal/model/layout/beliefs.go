package layout

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

var (
	isWrong  = i18n.New("is wrong", "误以为")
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
		var bars, beliefs scene.Track[belief]
		for step := range p.run.Steps {
			b := p.beliefAt(i, step)
			bars.Set(step, belief{status: b.status, mode: b.mode})
			beliefs.Set(step, b)
		}
		for c, end := range spans(p, bars) {
			switch b := c.Value; {
			case b.status == scene.StatusWaits && !p.lasts(c.Step, end, 0):
			case b.status == scene.StatusWorks:
				p.add("works", i, c.Step, end, scene.ToneWrong, i18n.New("lease over", "租约已结束"))
			case b.status == scene.StatusWrong:
				p.add("wrong", i, c.Step, end, "")
				p.add("badge", i, c.Step, c.Step, scene.ToneWrong)
			case !b.mode.IsZero():
				p.add(b.mode.En, i, c.Step, end, scene.ToneBelief, modeName.With(b.mode))
			default:
				p.add(string(b.status), i, c.Step, end, "")
			}
		}
		for c, end := range spans(p, beliefs) {
			if style, tone, forms := c.Value.label(p.nameOf(i)); style != "" {
				p.add(style, i, c.Step, end, tone, forms...)
			}
		}
	}
}

// label returns an empty style if the bar says it all.
func (b belief) label(client i18n.Text) (style, tone string, forms []i18n.Text) {
	until := i18n.Sprintf("until %s", "至 %s", scene.Duration(b.until))
	lasting := func(what i18n.Text) []i18n.Text {
		return []i18n.Text{i18n.Sprintf("%s, %s", "%s，%s", what, until), until}
	}
	switch {
	case b.wake != nil:
		return "alarm", b.wake.Tone, b.wake.Labels
	case b.status == scene.StatusWrong && b.until > 0:
		return "alarm", scene.ToneWrong, []i18n.Text{lasting(countsOn.With(client))[0], countsOn.With(client), isWrong}
	case b.status == scene.StatusWrong:
		return "alarm", scene.ToneWrong, []i18n.Text{countsOn.With(client), isWrong}
	case !b.mode.IsZero() && b.until > 0:
		return "lease", "", []i18n.Text{lasting(modeName.With(b.mode))[0], modeName.With(b.mode)}
	case !b.mode.IsZero():
		return "lease", "", []i18n.Text{modeName.With(b.mode)}
	case b.left != "":
		left := i18n.Sprintf("%s left", "还剩 %s", b.left)
		return "lease", "", []i18n.Text{i18n.Sprintf("%s's lease: %s", "%s 的租约：%s", client, left), left}
	case b.until > 0:
		return "lease", "", lasting(i18n.Sprintf("%s's lease", "%s 的租约", client))
	}
	return "", "", nil
}

// explainMistakes says what the hatching means.
func (p planner) explainMistakes() {
	for i, lane := range p.run.Lanes {
		for c, end := range spans(p, lane.Status) {
			if c.Value == scene.StatusWrong && p.lasts(c.Step, end, roundTrip) {
				p.add("mistake", i, c.Step, end, scene.ToneWrong, countsOn.With(p.nameOf(i)))
			}
		}
	}
}

package layout

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

func (p planner) addPlans() {
	for i, lane := range p.run.Lanes {
		if !lane.Plan.IsZero() {
			p.add(StylePlan, i, 0, 1, scene.ToneQuiet, lane.Plan)
		}
	}
}

// addWaits adds each wait of a client for another. A wait begins anew when it becomes part of a deadlock.
func (p planner) addWaits() {
	for i, c := range p.run.Waits {
		for _, wait := range c.Value {
			if i > 0 && slices.Contains(p.run.Waits[i-1].Value, wait) {
				continue
			}
			last := i
			for last+1 < len(p.run.Waits) && slices.Contains(p.run.Waits[last+1].Value, wait) {
				last++
			}
			s := p.add(StyleBlocked, wait.Lane, c.Step, endOf(p, p.run.Waits, last), scene.ToneBelief, wait.Text)
			if s.To = wait.For; wait.Circle {
				s.Tone, s.Rank = scene.ToneWrong, RankStory
			}
		}
	}
}

// wall returns the lane between the sides of a split network, or [scene.None].
func (p planner) wall() int {
	return slices.IndexFunc(p.run.Lanes, func(l scene.Lane) bool { return l.Role == scene.RoleWall })
}

// addSides shows a split network as a wall. Where the lanes are not grouped by side, each names its own.
func (p planner) addSides() {
	tones, wall := map[int]string{1: scene.ToneFault, 2: toneFar}, p.wall()
	for i, lane := range p.run.Lanes {
		for c, end := range spans(p, lane.Side) {
			if wall == scene.None {
				p.add(StyleSide, i, c.Step, end, tones[c.Value], p.labelsOf(scene.IncidentFault, i, c.Step)...)
				continue
			}
			if p.add(StyleWalled, i, c.Step, end, tones[c.Value]); i == wall-1 {
				p.add(StyleWall, wall, c.Step, end, scene.ToneFault, i18n.New("network split", "网络分区"), i18n.New("split", "分区"))
			}
		}
	}
}

// addStates adds crashes, pauses and transactions.
func (p planner) addStates() {
	for i, lane := range p.run.Lanes {
		for c, end := range spans(p, lane.State) {
			if c.Value == trace.StatePaused {
				p.add(StylePaused, i, c.Step, end, scene.ToneFault, p.labelsOf(scene.IncidentPause, i, c.Step)...)
			} else {
				p.add(StyleCrashed, i, c.Step, end, "")
			}
		}
		for c, end := range spans(p, lane.Transaction) {
			p.add(StyleTransaction, i, c.Step, end, "")
		}
	}
}

// addCopies says what each of several servers has.
func (p planner) addCopies() {
	for i, lane := range p.run.Lanes {
		style := StyleCopy
		if p.hasGauge(i) {
			style = StyleGaugedCopy
		}
		for c, end := range spans(p, lane.Has) {
			p.add(style, i, c.Step, end, "", c.Value)
		}
	}
}

// addValues adds the contents of resources and rows.
func (p planner) addValues() {
	for i, lane := range p.run.Lanes {
		style := StyleValue
		if lane.Role == scene.RoleState {
			style = StyleState
		}
		for c, end := range spans(p, lane.Value) {
			tone := p.successTone(c.Step)
			if c.Value.Wrong {
				tone = scene.ToneWrong
			}
			if c.Value.Text.IsZero() {
				p.addGone(i, c.Step, c.Value.End)
			} else {
				restless := style == StyleState && len(lane.Value) > mostChanges
				p.add(style, i, c.Step, end, tone, c.Value.Text).Routine = restless && !p.lasts(c.Step, end, roundTrip)
			}
		}
	}
}

// addGone ends a row's value. An end that a client has asked for is no news.
func (p planner) addGone(lane, step int, why i18n.Text) {
	switch {
	case why.IsZero():
	case p.run.Steps[step].Kind == trace.KindExec:
		p.add(StyleGone, lane, step, step, scene.ToneQuiet, why).Rank = RankRefusal
	default:
		p.add(StyleGone, lane, step, step, scene.ToneFault, why)
	}
}

// successTone returns the good tone for a step that is a success, and otherwise none.
func (p planner) successTone(step int) string {
	if p.run.Succeeds(step) {
		return scene.ToneGood
	}
	return ""
}

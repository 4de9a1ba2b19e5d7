package layout

import (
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

func (p planner) addWaits() {
	for i, c := range p.run.Waits {
		for _, wait := range c.Value {
			tone := scene.ToneBelief
			if wait.Circle {
				tone = scene.ToneWrong
			}
			p.add(StyleBlocked, wait.Lane, c.Step, endOf(p, p.run.Waits, i), tone, wait.Text).To = wait.For
		}
	}
}

// addStates adds the sides of a split network, crashes, pauses and transactions.
func (p planner) addStates() {
	sideTones := map[int]string{1: scene.ToneFault, 2: toneFar}
	for i, lane := range p.run.Lanes {
		for c, end := range spans(p, lane.Side) {
			p.add(StyleSide, i, c.Step, end, sideTones[c.Value], p.labelsOf(scene.IncidentFault, i, c.Step)...)
		}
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

// addValues adds the contents of resources, and gives a fenced one a second row.
func (p planner) addValues() {
	for i, lane := range p.run.Lanes {
		for c, end := range spans(p, lane.Value) {
			tone := p.successTone(c.Step)
			if c.Value.Wrong {
				tone = scene.ToneWrong
			}
			p.add(StyleValue, i, c.Step, end, tone, c.Value.Text)
		}
		if len(lane.TopToken) > 0 {
			name := p.add(StyleRowName, i, 0, len(p.run.Steps), "", scene.TopTokenName, i18n.New("token", "令牌"))
			name.Points = []Point{p.point(0, i, tokenRow)}
		}
		for c, end := range spans(p, lane.TopToken) {
			p.add(StyleTopToken, i, c.Step, end, p.successTone(c.Step), c.Value)
		}
	}
}

// successTone returns the good tone for a step that is a success, and otherwise none.
func (p planner) successTone(step int) string {
	if p.run.Succeeds(step) {
		return scene.ToneGood
	}
	return ""
}

package layout

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// addHolds says what each client holds of several locks, the latest first.
func (p planner) addHolds() {
	for i, lane := range p.run.Lanes {
		first := len(p.Signs)
		for c, end := range spans(p, lane.Holds) {
			style := StyleHeld
			if lane.Holds.At(c.Step - 1).IsZero() {
				style = StyleFirstHeld
			}
			p.add(style, i, c.Step, end, scene.ToneTruth, c.Value)
		}
		slices.Reverse(p.Signs[first:])
	}
}

// addLockName names a run's only lock at its first owner, and until then right of now.
func (p planner) addLockName() {
	lines := p.run.Lines
	if len(lines) == 0 || slices.ContainsFunc(lines[1:], func(l scene.Line) bool { return !l.Name.IsZero() }) {
		return
	}
	for i, c := range lines[0].Lane {
		if c.Value == scene.None {
			continue
		}
		if c.Step == 0 {
			name := lines[0].Name
			if c.Value == p.run.Home && len(lines) == 1 {
				name = i18n.Sprintf("%s: free", "%s：空闲", name)
			}
			p.add(StyleFree, c.Value, 0, endOf(p, lines[0].Lane, i), scene.ToneTruth, name)
		} else if c.Value != p.run.Home {
			p.add(StyleLock, c.Value, c.Step, endOf(p, lines[0].Lane, i), scene.ToneTruth, lines[0].Name)
		}
	}
}

// addActions names the actions that the bars and the lock line do not already show.
func (p planner) addActions() {
	for i, lane := range p.run.Lanes {
		for c, end := range spans(p, lane.Doing) {
			if p.lasts(c.Step, end, 0) {
				if from := p.underWay(i, c.Step); from < end {
					p.add(StyleAction, i, from, end, scene.ToneQuiet, c.Value)
				}
			}
		}
	}
}

// underWay returns the first step of an action, or the end of a pause that holds it up before it sends anything.
func (p planner) underWay(lane, step int) int {
	sends := func(s scene.Step) bool { return s.Lane == lane && s.Kind == trace.KindSend }
	for c, end := range spans(p, p.run.Lanes[lane].State) {
		atOnce := c.Step >= step && p.run.Steps[c.Step].At == p.run.Steps[step].At
		if c.Value == trace.StatePaused && atOnce && !slices.ContainsFunc(p.run.Steps[step:c.Step], sends) {
			return end
		}
	}
	return step
}

// addChores shows the long actions of the clients that never hold or await a lock, whose lanes would be empty.
func (p planner) addChores() {
	const long = 50 // ms
	for i, lane := range p.run.Lanes {
		owns := func(l scene.Line) bool {
			return slices.ContainsFunc(l.Lane, func(c timeline.Change[int]) bool { return c.Value == i })
		}
		if len(lane.Status) > 0 || len(lane.Transaction) > 0 || slices.ContainsFunc(p.run.Lines, owns) {
			continue
		}
		for c, end := range spans(p, lane.Doing) {
			earlier := func(in scene.Incident) bool { return in.Lane == i && in.Step < c.Step }
			if p.lasts(c.Step, end, long) && !slices.ContainsFunc(p.run.Incidents, earlier) {
				p.add(StyleChore, i, c.Step, end, scene.ToneQuiet, c.Value, lane.Verb.At(c.Step))
			}
		}
	}
}

// addAccesses marks the steps of resources and sentinels in their own lanes: the writes first, and of
// each group the latest first.
func (p planner) addAccesses() {
	tones := map[int]string{}      // of the writes, by step
	gists := map[int][]i18n.Text{} // of the requests that the story needs
	for _, in := range p.run.Incidents {
		if p.run.RoleOf(in.To) == trace.RoleResource && tellsStory(p.run, in) {
			gists[in.Step] = in.Labels
		}
		switch in.Kind {
		case scene.IncidentDecisive:
			tones[in.Step] = in.Tone
		case scene.IncidentWrite:
			tones[in.Step] = ""
		}
	}
	var others []int
	for i, s := range slices.Backward(p.run.Steps) {
		role := p.run.RoleOf(s.Lane)
		tone, writes := tones[i]
		switch {
		case gists[i] != nil:
			p.add(StyleWritten, s.Lane, i, i, tone, gists[i]...).Rank = RankStory
		case role == trace.RoleResource && writes:
			if tone == scene.ToneGood {
				s.Short = i18n.Sprintf("✓ %s", "✓ %s", s.Short)
			}
			if sign := p.add(StyleWritten, s.Lane, i, i, tone, s.Short); tone != "" {
				sign.Rank = RankHarm
			}
		case role == trace.RoleResource && s.Kind == trace.KindExec, role == trace.RoleMonitor && s.Kind != trace.KindFault:
			others = append(others, i)
		}
	}
	for _, i := range others {
		p.add(StyleAccess, p.run.Steps[i].Lane, i, i, "", p.run.Steps[i].Short)
	}
}

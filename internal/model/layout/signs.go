package layout

import (
	"iter"
	"slices"
	"unicode/utf8"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

func (p planner) add(style string, lane, step, end int, tone string, forms ...i18n.Text) {
	p.addLine(style, lane, step, end, tone, forms)
}

// spans yields each change of a track to a value other than zero, and the step at which it ends.
func spans[T comparable](p planner, track scene.Track[T]) iter.Seq2[timeline.Change[T], int] {
	return func(yield func(timeline.Change[T], int) bool) {
		var zero T
		for i, c := range track {
			if c.Value != zero && !yield(c, endOf(p, track, i)) {
				return
			}
		}
	}
}

// endOf returns the step of the change after a track's ith, or the number of steps.
func endOf[T any](p planner, track scene.Track[T], i int) int {
	if i+1 < len(track) {
		return track[i+1].Step
	}
	return len(p.run.Steps)
}

// lasts reports whether more than so many milliseconds pass between two steps, or the run ends first.
func (p planner) lasts(step, end int, ms float64) bool {
	return end == len(p.run.Steps) || p.run.Steps[end].At-p.run.Steps[step].At > ms
}

func (p planner) addPlans() {
	for i, lane := range p.run.Lanes {
		if !lane.Plan.IsZero() {
			p.add("plan", i, 0, 1, scene.ToneQuiet, lane.Plan)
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
			p.add("blocked", wait.Lane, c.Step, endOf(p, p.run.Waits, i), tone, wait.Text)
		}
	}
}

func (p planner) addCrowd() {
	lane := p.run.CrowdLane()
	if lane == scene.None {
		return
	}
	for c, end := range spans(p, p.run.Crowd.Woken) {
		p.add("woken", lane, c.Step, end, "", i18n.Sprintf("%d woken", "%d 个被唤醒", c.Value))
	}
	var waiting scene.Track[int]
	for step := range p.run.Steps {
		n := p.run.Crowd.Waiting.At(step)
		if n <= p.run.Crowd.Woken.At(step) {
			n = 0
		}
		waiting.Set(step, n)
	}
	for c, end := range spans(p, waiting) {
		p.add("waiting", lane, c.Step, end, "", i18n.Sprintf("%d waiting", "%d 个在等待", c.Value))
	}
}

// addStates adds the sides of a split network, crashes, pauses and transactions.
func (p planner) addStates() {
	sideTones := map[int]string{1: scene.ToneFault, 2: toneFar}
	for i, lane := range p.run.Lanes {
		for c, end := range spans(p, lane.Side) {
			p.add("side", i, c.Step, end, sideTones[c.Value], i18n.Sprintf("side %d", "第 %d 侧", c.Value))
		}
		for c, end := range spans(p, lane.State) {
			p.add(string(c.Value), i, c.Step, end, "")
		}
		for c, end := range spans(p, lane.Transaction) {
			p.add("transaction", i, c.Step, end, "")
		}
	}
}

// addIncidents marks writes, and then faults, reads and the sentinels' decisions, the latest first.
func (p planner) addIncidents() {
	tones, written := map[int]string{}, map[int]bool{}
	for _, in := range p.run.Incidents {
		if in.Kind == scene.IncidentWrite || in.Kind == scene.IncidentDecisive {
			written[in.Step] = true
		}
		if in.Tone == scene.ToneGood {
			tones[in.Step] = in.Tone
		}
	}
	for _, v := range p.run.Violations {
		tones[v.Step] = scene.ToneWrong
	}
	for _, writes := range []bool{true, false} {
		for i, s := range slices.Backward(p.run.Steps) {
			style := p.incidentStyle(i, written[i])
			if style == "" || (style == "written") != writes {
				continue
			}
			if tones[i] == scene.ToneGood {
				s.Short = i18n.Sprintf("✓ %s", "✓ %s", s.Short)
			}
			p.add(style, s.Lane, i, i, tones[i], s.Short)
		}
	}
}

// incidentStyle returns the style of the sign that a step leaves, or "".
func (p planner) incidentStyle(step int, writes bool) string {
	s := p.run.Steps[step]
	role, fault := p.run.RoleOf(s.Lane), s.Kind == trace.KindFault
	switch {
	case fault && s.Lane == scene.None:
		return "network"
	case role == trace.RoleClient && p.run.Lanes[s.Lane].State.At(step) == trace.StateCrashed: // see addOutcomes
	case fault && (role == trace.RoleClient || s.Lane == p.run.Home):
		return "struck"
	case fault:
		return "downtime"
	case role == trace.RoleResource && writes:
		return "written"
	case role == trace.RoleResource && s.Kind == trace.KindExec, role == trace.RoleMonitor:
		return "access"
	}
	return ""
}

// addCopies says what each of several servers has.
func (p planner) addCopies() {
	for i, lane := range p.run.Lanes {
		style := "copy"
		if p.hasGauge(i) {
			style = "gaugedCopy"
		}
		for c, end := range spans(p, lane.Has) {
			p.add(style, i, c.Step, end, "", c.Value)
		}
	}
}

// addHolds says what each client holds of several locks, the latest first.
func (p planner) addHolds() {
	for i, lane := range p.run.Lanes {
		first := len(p.Signs)
		for c, end := range spans(p, lane.Holds) {
			style := "held"
			if lane.Holds.At(c.Step - 1).IsZero() {
				style = "firstHeld"
			}
			p.add(style, i, c.Step, end, scene.ToneTruth, c.Value)
		}
		slices.Reverse(p.Signs[first:])
	}
}

// addOutcomes marks crashes of clients, refusals and promotions, and names the token of a grant.
func (p planner) addOutcomes() {
	styles := map[scene.IncidentKind]string{
		scene.IncidentCrash: "crash", scene.IncidentRefusal: "refused", scene.IncidentPromotion: "promoted", scene.IncidentGrant: "token",
	}
	for _, in := range p.run.Incidents {
		switch style := styles[in.Kind]; {
		case style == "crash" && p.run.RoleOf(in.Lane) != trace.RoleClient:
		case style == "token" && !p.run.Lanes[in.Lane].Mode.At(in.Step).IsZero(): // the bar names its mode
		case style != "":
			p.add(style, in.Lane, in.Step, in.Step, in.Tone, in.Labels...)
		}
	}
}

// addTags names statements. A transaction's beginning and end rank alike, so that
// they read in their order.
func (p planner) addTags() {
	looks := map[scene.TagKind]struct{ style, tone string }{
		scene.TagEnd: {"bracket", toneFar}, scene.TagBegin: {"bracket", toneFar}, scene.TagStatement: {"statement", ""},
		scene.TagLock: {"locking", scene.ToneTruth},
	}
	rank := func(t scene.Tag) int { return int(max(t.Kind, scene.TagBegin)) }
	for i, lane := range p.run.Lanes {
		for _, tag := range slices.SortedStableFunc(slices.Values(lane.Tags), func(a, b scene.Tag) int { return rank(a) - rank(b) }) {
			if look, ok := looks[tag.Kind]; ok {
				p.add(look.style, i, tag.Step, tag.Step, look.tone, tag.Text)
			}
		}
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
			p.add("free", c.Value, 0, endOf(p, lines[0].Lane, i), scene.ToneTruth, name)
		} else if c.Value != p.run.Home {
			p.add("lock", c.Value, c.Step, endOf(p, lines[0].Lane, i), scene.ToneTruth, lines[0].Name)
		}
	}
}

// addActions names the actions that the bars and the lock line do not already show.
func (p planner) addActions() {
	for i, lane := range p.run.Lanes {
		for c, end := range spans(p, lane.Doing) {
			if p.lasts(c.Step, end, 0) {
				p.add("action", i, c.Step, end, scene.ToneQuiet, c.Value)
			}
		}
	}
}

// explainLock says what the lock's line means, below its first holder.
func (p planner) explainLock() {
	if len(p.run.Lines) == 0 || p.run.Lines[0].Own {
		return
	}
	for _, c := range p.run.Lines[0].Lane {
		if p.run.RoleOf(c.Value) == trace.RoleClient {
			text := i18n.Sprintf("the lock is with %s", "锁在 %s 手里", p.nameOf(c.Value))
			p.add("owner", c.Value, c.Step, c.Step, scene.ToneTruth, text)
			return
		}
	}
}

// nameOf returns a form of a lane's name that is short enough for a label, if it has one.
func (p planner) nameOf(lane int) i18n.Text {
	const longest = 14 // characters
	return p.run.Lanes[lane].NameThat(func(name i18n.Text) bool { return utf8.RuneCountInString(name.En) <= longest })
}

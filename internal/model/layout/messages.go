package layout

import (
	"cmp"
	"encoding/json"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// addMessages decides at which steps each message is drawn. A slow or lost one has a path of its own.
func (p planner) addMessages() {
	steps := p.run.Steps
	p.Current = slices.Repeat([][]int{{}}, len(steps))
	for sent, s := range steps {
		if s.Kind == trace.KindExec && p.run.Succeeds(sent) {
			p.Successes = append(p.Successes, sent)
		}
		if s.Flight == 0 || p.hasPath(sent) {
			continue
		}
		arrives := len(steps)
		if s.Flight > 0 {
			arrives = sent + s.Flight
		}
		awaited := !p.Tagged && !p.run.InCrowd(s) && p.run.RoleOf(s.Peer) == trace.RoleResource // it stays current until it arrives
		if awaited && arrives > sent+1 {
			p.add(StyleUnderWay, s.Peer, sent+1, arrives, "", s.Text)
		}
		p.highlight(sent, arrives, awaited)
	}
}

// highlight makes a message current when it arrives, and when it leaves, together with those that
// its sender sends in the same instant. A reply that leaves is not shown, because it would hide the
// lock's move. Pushes, or one client's requests, that arrive in one instant stay current together.
func (p planner) highlight(sent, arrives int, awaited bool) {
	s := p.run.Steps[sent]
	for i := sent; i < len(p.run.Steps); i++ {
		now := &p.run.Steps[i]
		together := s.Kind == trace.KindPush || s.Kind == trace.KindSend && now.Peer == s.Lane
		if i > arrives && (!together || now.At > p.run.Steps[arrives].At) {
			return
		}
		leaves := now.At == s.At && now.Lane == s.Lane && now.Kind == s.Kind && s.Kind != trace.KindExec
		crossesTag := p.Tagged && now.Kind == trace.KindExec
		if (leaves || awaited || i >= arrives) && !crossesTag {
			p.Current[i] = append(p.Current[i], i-sent)
		}
	}
}

// Command is a step of the only server, listed below the lanes by its short text.
type Command struct {
	Step  int
	Count int  // of the equal commands in the instant, up to this one
	Reply bool // its reply is listed too
}

// MarshalJSON writes the fields as an array.
func (c Command) MarshalJSON() ([]byte, error) { return json.Marshal([]any{c.Step, c.Count, c.Reply}) }

// addCommands lists the commands at stops first, and then those that move or renew a lock.
func (p planner) addCommands() {
	if p.Tagged || p.Wordy || p.run.RoleOf(p.run.Home) != trace.RoleStore {
		return
	}
	const moves, stops = 1, 2
	const mostCalmLanes = 8 // a figure with more lists no replies
	calm := len(p.run.Lanes)-len(p.run.Rows) <= mostCalmLanes
	ranks := make([]int, len(p.run.Steps))
	for _, line := range p.run.Lines {
		for _, c := range line.Lane {
			ranks[c.Step] = moves
		}
	}
	for _, lane := range p.run.Lanes {
		for _, tag := range lane.Tags {
			ranks[tag.Step] = moves
		}
	}
	for _, stop := range p.run.Stops {
		ranks[stop.Step] += stops
	}
	type group struct { // equal commands in one instant
		at   float64
		name i18n.Text
	}
	groups := map[group][]int{}
	for i, s := range p.run.Steps {
		listed := s.Lane == p.run.Home && s.Kind != trace.KindFault && !s.Short.IsZero() && s.Member.IsZero()
		if !listed {
			continue
		}
		g := group{s.At, s.Short}
		for _, earlier := range groups[g] { // the highest count so far must win
			ranks[i] = max(ranks[i], ranks[earlier])
		}
		groups[g] = append(groups[g], i)
		count := len(groups[g])
		p.Commands = append(p.Commands, Command{i, count, count == 1 && !s.Reply.IsZero() && calm})
	}
	slices.SortStableFunc(p.Commands, func(a, b Command) int {
		return cmp.Or(ranks[b.Step]-ranks[a.Step], b.Count-a.Count)
	})
}

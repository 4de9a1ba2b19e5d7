package layout

import (
	"math"
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/scene"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/sentence"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// addCauses adds the signs that show why something happened.
func (p planner) addCauses() {
	p.addGauges()
	p.addPaths()
	p.addGhosts()
	p.addWatches()
}

func (p planner) point(step, lane int, row Row) Point {
	return Point{Row: row, At: p.run.Steps[step].At, Lane: lane}
}

// facing returns the edge of a lane that faces another.
func facing(lane, other int) Row { return Row{Edge: math.Copysign(1, float64(other-lane))} }

// gaugeRow returns the height of a lane's gauge at a level from 0 to 1. The only server's gauge stands
// on the line of the free lock, and those of several servers fill their lanes.
func (p planner) gaugeRow(lane int, level float64) Row {
	floor, height := 0.0, p.Middles[lane]-0.12
	if lane != p.run.Home {
		floor, height = 0.42*p.Heights[lane], 0.84*p.Heights[lane]
	}
	return Row{Lanes: math.Round(100*(floor-level*height)) / 100}
}

func (p planner) hasGauge(lane int) bool {
	return slices.ContainsFunc(p.run.Gauges, func(g scene.Gauge) bool { return g.Lane == lane })
}

// landing returns the point at which a request meets a server: the top of its gauge, or else its line.
func (p planner) landing(step, lane int) Point {
	if p.hasGauge(lane) {
		return p.point(step, lane, p.gaugeRow(lane, 1))
	}
	if len(p.run.Lanes[lane].Value) > 0 { // a value's plate would hide the head
		return p.point(step, lane, Row{DY: -0.45})
	}
	return p.point(step, lane, Row{Edge: -1})
}

// firstOwner returns the owner of the earliest lease on any of several servers.
func (p planner) firstOwner() (owner i18n.Text) {
	earliest := len(p.run.Steps)
	for _, g := range p.run.Gauges {
		if len(g.Leases) > 0 && g.Leases[0].Step < earliest {
			earliest = g.Leases[0].Step
			owner = p.run.Lanes[g.Lane].Has.At(earliest)
		}
	}
	return owner
}

// addGauges draws each lease down to its deadline. The painter stops where the lease ends. On several
// servers, the keys of later owners get another colour than those of the first.
func (p planner) addGauges() {
	last, first := p.run.Steps[len(p.run.Steps)-1].At, p.firstOwner()
	for _, g := range p.run.Gauges {
		style := StyleServerGauge
		if g.Lane == p.run.Home {
			left := i18n.Sprintf("%s left", "%s TTL", p.run.Tenure)
			brief := i18n.New(p.run.Tenure.En, "TTL")
			name := p.add(StyleGaugeName, g.Lane, 0, len(p.run.Steps), scene.ToneTruth, left, brief)
			name.Points = []Point{p.point(0, g.Lane, p.gaugeRow(g.Lane, 0.72))}
			style = StyleGauge
		}
		lengths := slicex.Count(g.Leases, func(l scene.Lease) bool { return l.Label.ID == "lease" })
		for i, l := range g.Leases {
			tone, until := scene.ToneTruth, l.Expires
			if until == 0 {
				tone, until = scene.ToneWrong, last
			} else if style == StyleServerGauge && p.run.Lanes[g.Lane].Has.At(l.Step) != first {
				tone = toneFar
			}
			floor := p.point(l.Step, g.Lane, p.gaugeRow(g.Lane, 0))
			s := p.say(style, g.Lane, l.Step, l.End, tone, l.Label)
			s.Due, s.Full = l.Expires, l.Full
			if lengths > 1 {
				s.Unequal, s.Rank, p.leasesDiffer = true, RankState, true
				p.leaveRoom(s, g.Leases[i+1:])
			}
			level := func(at float64) Point { return Point{Row: p.gaugeRow(g.Lane, s.Level(at)), At: at, Lane: g.Lane} }
			until = max(until, floor.At) // a store may grant the lock on a lease that has already expired
			s.Points = []Point{floor, level(floor.At), level(until)}
			if pinged := l.Expires - l.Full; pinged > floor.At+roundTrip { // it stays full until the last ping
				s.Points = slices.Insert(s.Points, 2, level(pinged))
			}
			s.Refilled = i+1 < len(g.Leases) && g.Leases[i+1].Renews
		}
	}
}

// leaveRoom keeps only the shortest form of a lease's label, if a longer one could displace that of the next lease.
func (p planner) leaveRoom(s *Sign, later []scene.Lease) {
	const labelShare = 1.0 / 3 // of a phone's axis
	next := slices.IndexFunc(later, func(l scene.Lease) bool { return !l.Label.IsZero() })
	if next < 0 || len(s.Forms) == 0 {
		return
	}
	r, steps := p.wholeRuler(), p.run.Steps
	end := min(later[next].End, len(steps)-1)
	if r.At(steps[end].At)-r.At(steps[s.Step].At) < labelShare*r.Length() {
		s.Forms = s.Forms[len(s.Forms)-1:]
		s.Says.Forms = s.Forms
	}
}

// pathLane returns the lane below which a path runs: that of its client, or else of its sender.
func (p planner) pathLane(path scene.Path) int {
	if p.run.RoleOf(path.To) == trace.RoleClient {
		return path.To
	}
	return path.From
}

func (p planner) addPaths() {
	for _, path := range p.run.Paths {
		lane, from := p.pathLane(path), p.point(path.Step, path.From, facing(path.From, path.To))
		leaves, turns := p.point(path.Step, lane, pathRow), p.point(path.Arrives, lane, pathRow)
		to := p.point(path.Arrives, path.To, facing(path.To, path.From))
		var style Style
		var points []Point
		switch {
		case path.Copy:
			from.Row = Row{Edge: 1}
			style, points = StyleLostCopy, []Point{from, leaves, turns}
		case path.Lost:
			to.DY, to.DX = 0.5*to.Edge, aside
			style, points = StyleLost, []Point{from, to}
			if p.run.RoleOf(p.run.Home) == scene.RoleFree && p.run.RoleOf(path.To) == trace.RoleStore {
				to.Row = level
				style, points = StyleMissed, []Point{p.point(path.Step, path.To, level), to}
			}
		default:
			if path.To < path.From {
				leaves.DX = aside
			}
			style, points = StylePath, []Point{from, leaves, turns, to}
		}
		s := p.say(style, path.From, path.Step, path.Arrives, scene.ToneFault, path.Label)
		s.To, s.Points, s.BesideTo = path.To, points, lane != path.From
		if path.Renewal {
			s.Rank = RankCause
		}
	}
}

// addGhosts points each ghost at the servers that it never reaches. That of a copy first goes on from
// its path, and a little further, because the scale may have no room for the time that was left.
func (p planner) addGhosts() {
	for _, g := range p.run.Ghosts {
		label := g.Label
		for _, lane := range g.To {
			from, to := p.point(g.Step, g.From, Row{Edge: 1}), p.landing(g.Step, lane)
			style, points := StyleGhost, []Point{from, to}
			if p.run.RoleOf(g.From) != trace.RoleClient {
				style, from.Row = StyleGhostCopy, pathRow
				turn := Point{Row: pathRow, At: g.Due, Lane: g.From, DX: ghostReach}
				points = []Point{from, turn, {At: g.Due, Lane: lane, DX: ghostReach}}
			}
			s := p.say(style, g.From, g.Step, g.Step, scene.ToneFault, label)
			s.To, s.Due, s.Points = lane, g.Due, points
			label = sentence.Phrase{}
		}
	}
}

// addWatches adds each watch. One that a client sets again on the same lane has no label.
// Nor has that of a crowd, since it may be the watch of one member.
func (p planner) addWatches() {
	labelled := map[[2]int]bool{}
	for _, w := range p.run.Watches {
		worded := func(in scene.Occurrence) bool { return in.Step == w.Step && in.Lane == w.Lane && in.To == w.On }
		if slices.ContainsFunc(p.run.Occurrences, worded) { // its request has an arrow to the same lane
			continue
		}
		s := p.add(StyleWatch, w.Lane, w.Step, w.End, scene.ToneBelief)
		s.To, s.Points = w.On, []Point{p.point(w.Step, w.Lane, level), p.point(w.Step, w.On, facing(w.On, w.Lane))}
		if lanes := [2]int{w.Lane, w.On}; !labelled[lanes] && p.run.RoleOf(w.Lane) != scene.RoleCrowd {
			labelled[lanes] = true
			s.Says = sentence.Say("watches", p.nameOf(w.On))
			s.Forms = s.Says.Forms
			if w.Woken == 0 && len(p.run.Violations) > 0 && hasState(p.run) { // it waits in vain
				s.Rank = RankTurn
			}
			s.Joint = i18n.Sprintf("each watches %s", "都监听 %s", p.nameOf(w.On))
		}
	}
}

// departure returns the step that sent the message which arrives in a step, or 0 if it has a path or there is none.
func (p planner) departure(arrival int) int {
	for sent := arrival - 1; sent > 0; sent-- {
		if s := p.run.Steps[sent]; sent+s.Flight == arrival && !p.hasPath(sent) {
			return sent
		}
	}
	return 0
}

func (p planner) hasPath(sent int) bool {
	return slices.ContainsFunc(p.run.Paths, func(path scene.Path) bool { return path.Step == sent && !path.Copy })
}

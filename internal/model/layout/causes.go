package layout

import (
	"math"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// addCauses adds the signs that show why something happened.
func (p planner) addCauses() {
	p.addGauges()
	p.addPaths()
	p.addGhosts()
	p.addWatches()
	p.addTopTokens()
}

// addLine adds a sign with a line through some points.
func (p planner) addLine(style string, lane, step, end int, tone string, forms []i18n.Text, points ...Point) {
	p.Signs = append(p.Signs, Sign{style, lane, step, end, tone, forms, points})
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
	return p.point(step, lane, Row{Edge: -1})
}

// addGauges draws each lease down to its deadline. The painter stops where the lease ends.
func (p planner) addGauges() {
	last := p.run.Steps[len(p.run.Steps)-1].At
	for _, g := range p.run.Gauges {
		if g.Lane == p.run.Home {
			p.addLine("gaugeName", g.Lane, 0, len(p.run.Steps), scene.ToneTruth,
				[]i18n.Text{i18n.New("lease left", "剩余租约"), i18n.New("lease", "租约")}, p.point(0, g.Lane, p.gaugeRow(g.Lane, 0.72)))
		}
		for _, l := range g.Leases {
			level := func(at float64) Point { return Point{Row: p.gaugeRow(g.Lane, g.Level(&l, at)), At: at, Lane: g.Lane} }
			tone, until, labels := scene.ToneTruth, l.Expires, l.Labels
			if until == 0 {
				tone, until = scene.ToneWrong, last
			}
			if g.Lane != p.run.Home { // its lane has room only for the owner's name
				labels = nil
			}
			floor := p.point(l.Step, g.Lane, p.gaugeRow(g.Lane, 0))
			p.addLine("gauge", g.Lane, l.Step, l.End, tone, labels, floor, level(floor.At), level(until))
		}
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
		switch {
		case path.Copy:
			from.Row = Row{Edge: 1}
			p.addLine("lost", lane, path.Step, path.Arrives, scene.ToneFault, path.Labels, from, leaves, turns)
		case path.Lost:
			to.DY, to.DX = 0.5*to.Edge, aside
			p.addLine("lost", lane, path.Step, path.Arrives, scene.ToneFault, path.Labels, from, to)
		default:
			if path.To < path.From {
				leaves.DX = aside
			}
			p.addLine("path", lane, path.Step, path.Arrives, scene.ToneFault, path.Labels, from, leaves, turns, to)
		}
	}
}

// addGhosts points each ghost at the servers that it never reaches. That of a copy first goes on from
// its path, and a little further, because the scale may have no room for the time that was left.
func (p planner) addGhosts() {
	for _, g := range p.run.Ghosts {
		labels := g.Labels
		for _, lane := range g.To {
			from, to := p.point(g.Step, g.From, Row{Edge: 1}), p.landing(g.Step, lane)
			points := []Point{from, to}
			if p.run.RoleOf(g.From) != trace.RoleClient {
				from.Row = pathRow
				turn := Point{Row: pathRow, At: g.Due, Lane: g.From, DX: ghostReach}
				points = []Point{from, turn, {At: g.Due, Lane: lane, DX: ghostReach}}
			}
			p.addLine("ghost", g.From, g.Step, g.Step, scene.ToneFault, labels, points...)
			labels = nil
		}
	}
}

// addWatches draws an arrow where each watch is set. Only a client's first watch has a label.
func (p planner) addWatches() {
	labelled := map[int]bool{}
	for _, w := range p.run.Watches {
		var labels []i18n.Text
		if !labelled[w.Lane] {
			labelled[w.Lane], labels = true, []i18n.Text{i18n.Sprintf("watches %s", "监听 %s", p.nameOf(w.On))}
		}
		p.addLine("watch", w.Lane, w.Step, w.End, scene.ToneBelief, labels,
			p.point(w.Step, w.Lane, level), p.point(w.Step, w.On, facing(w.On, w.Lane)))
	}
}

// addTopTokens gives a fenced resource a second row.
func (p planner) addTopTokens() {
	for i, lane := range p.run.Lanes {
		if len(lane.TopToken) > 0 {
			p.addLine("rowName", i, 0, len(p.run.Steps), "", []i18n.Text{scene.TopTokenName, i18n.New("token", "令牌")}, p.point(0, i, tokenRow))
		}
		for c, end := range spans(p, lane.TopToken) {
			tone := ""
			if p.run.Succeeds(c.Step) {
				tone = scene.ToneGood
			}
			p.add("topToken", i, c.Step, end, tone, c.Value)
		}
	}
}

// addRequests keeps the arrows of renewals, and of requests that break a rule or narrowly do not.
func (p planner) addRequests() {
	for _, in := range p.run.Incidents {
		from := p.point(in.Step, in.Lane, Row{Edge: 1})
		switch server := p.run.Steps[in.Step].Lane; {
		case p.run.RoleOf(server) != trace.RoleStore:
		case in.Kind == scene.IncidentRenewal:
			p.addLine("renewal", in.Lane, in.Step, in.Step, in.Tone, in.Labels, from, p.landing(in.Step, server))
		case in.Kind == scene.IncidentDecisive && !p.Tagged && p.departure(in.Step) > 0:
			from.At = p.run.Steps[p.departure(in.Step)].At
			p.addLine("decisive", in.Lane, in.Step, in.Step, in.Tone, in.Labels, from, p.point(in.Step, server, Row{Edge: -1}))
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

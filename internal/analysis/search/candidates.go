package search

import (
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/story"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Candidate is a deviation worth trying.
type Candidate struct {
	story.Deviation
	// Role is that of the client when the deviation strikes. It is empty for servers and
	// for deviations that concern the whole run.
	Role Role
}

// Candidates returns the deviations of a class that the run suggests. Their lengths come
// from its leases and its work.
func (o Outcome) Candidates(class story.Class) []Candidate {
	if o.Trace == nil {
		return nil
	}
	g := generator{class: class, scale: scaleOf(o.Story.Base), clients: o.Story.Base.Scenario.Clients}
	g.chart = chartOf(o.Trace, g.latency)
	for _, a := range o.Trace.Header().Actors {
		switch a.Role {
		case trace.RoleStore:
			g.servers = append(g.servers, a.Name)
		case trace.RoleMonitor:
			g.sentinels = append(g.sentinels, a.Name)
		}
	}
	g.generate()
	return slices.DeleteFunc(g.out, func(c Candidate) bool { return !fits(o.Story, c.Deviation) })
}

// fits reports whether a story can take a further deviation. A client has no steps after
// its exit, a server that is down cannot go down again, and it keeps only one snapshot.
func fits(st story.Story, d story.Deviation) bool {
	if d.Class == story.Exit || d.Class == story.GiveUp {
		_, err := st.With(d).Settings()
		return err == nil
	}
	end, down := backAt(d)
	return !down || !slices.ContainsFunc(st.Deviations, func(other story.Deviation) bool {
		otherEnd, otherDown := backAt(other)
		start, otherStart := d.At, other.At
		if d.Class == story.Restore && other.Class == story.Restore {
			start, otherStart = start-d.Length, otherStart-other.Length
		}
		return otherDown && other.Actor == d.Actor && start <= otherEnd && otherStart <= end
	})
}

// backAt returns when a server runs again, if the deviation stops it.
func backAt(d story.Deviation) (at time.Duration, down bool) {
	switch d.Class {
	case story.Restore:
		return d.At, true
	case story.Failover:
		return script.MaxTime, true
	}
	return d.At + d.Length, d.Class == story.Restart || d.Class == story.Wipe
}

// generator lists the candidates of one class.
type generator struct {
	chart
	scale
	class     story.Class
	clients   []script.Client
	servers   []string // a primary comes first
	sentinels []string
	out       []Candidate
}

func (g *generator) generate() {
	switch g.class {
	case story.Shift:
		g.shifts()
	case story.GiveUp:
		g.atSteps("acquire", g.margin())
	case story.Exit:
		g.atSteps("release", 0)
	case story.Crash, story.Break:
		g.at(slices.Concat(g.lulls, g.places), fixed(0))
	case story.Partition:
		if len(g.servers) > 0 {
			g.at(g.lulls, g.lengths)
		}
	case story.Delay:
		g.at(g.places, func(p point) []time.Duration { return append(g.lengths(p), 10*time.Millisecond) })
	case story.Drop: // elsewhere a client may have to wait without a time limit
		g.at(slices.DeleteFunc(g.places, func(p point) bool { return p.role != Holds || !p.works }), fixed(0))
	case story.Failover:
		g.failovers()
	case story.Pause:
		g.at(slices.Concat(g.lulls, g.places), g.lengths)
	case story.Expire, story.Vanish:
		g.at(g.lulls, fixed(0))
	case story.ClientClock:
		for _, c := range g.clients {
			g.add(story.Deviation{Actor: c.Name.Text}, "", g.ttl+g.margin())
		}
	case story.Restart, story.Wipe:
		g.at(g.serverPoints(), fixed(100*time.Millisecond))
	case story.StoreClock:
		g.at(g.serverPoints(), fixed(g.ttl+g.margin()))
	case story.Restore:
		g.at(g.serverPoints(), func(p point) []time.Duration { return []time.Duration{p.At, p.At / 2} })
	}
}

func fixed(d time.Duration) func(point) []time.Duration {
	return func(point) []time.Duration { return []time.Duration{d} }
}

// margin is half the work: long enough for a successor to begin, too short for it to finish.
func (g *generator) margin() time.Duration {
	return max(g.work/2, 10*g.latency, 10*time.Millisecond)
}

// lengths returns how long a fault should last: beyond the current lease, beyond a fresh
// one, and well within it.
func (g *generator) lengths(p point) []time.Duration {
	out := []time.Duration{g.ttl + g.linger + g.margin(), g.margin()}
	if left := p.leaseEnd - p.now; left > 0 && (g.ttl-left).Abs() > g.margin()/4 {
		out = slices.Insert(out, 0, left+g.linger+g.margin())
	}
	return out
}

func (g *generator) at(points []point, lengths func(point) []time.Duration) {
	for _, p := range points {
		for _, length := range lengths(p) {
			g.add(p.Deviation, p.role, length)
		}
	}
}

func (g *generator) add(d story.Deviation, role Role, length time.Duration) {
	d.Class, d.Length = g.class, length.Truncate(time.Millisecond)
	if g.class == story.Partition {
		d.Peers = g.servers
	}
	g.out = append(g.out, Candidate{d, role})
}

func (g *generator) atSteps(verb string, length time.Duration) {
	for _, c := range g.clients {
		nth := 0
		for _, step := range c.Steps {
			if step.Verb.Text == verb {
				nth++
				g.add(story.Deviation{Actor: c.Name.Text, Nth: nth}, "", length)
			}
		}
	}
}

func (g *generator) serverPoints() []point {
	var out []point
	for _, lull := range slices.CompactFunc(slices.Clone(g.lulls), func(a, b point) bool { return a.At == b.At }) {
		for _, name := range g.servers {
			out = append(out, point{Deviation: story.Deviation{Actor: name, At: lull.At}})
		}
	}
	return out
}

// failovers kills the primary while a grant is on its way to the replicas, and in each lull.
// It also cuts the primary off before each grant, which loses the grant whatever the lag.
func (g *generator) failovers() {
	if len(g.sentinels) == 0 || len(g.servers) < 2 {
		return
	}
	var instants []time.Duration
	for _, granted := range g.grants {
		instants = append(instants, roundBetween(granted, granted+g.lag))
	}
	for _, lull := range g.lulls {
		instants = append(instants, lull.At)
	}
	slices.Sort(instants)
	for _, at := range slices.Compact(instants) {
		g.add(story.Deviation{Actor: g.servers[0], At: at}, "", 0)
	}
	others := slices.Concat(g.servers[1:], g.sentinels)
	for _, granted := range g.grants {
		at := max(granted-g.latency-g.downAfter/2, 0).Truncate(time.Millisecond)
		g.add(story.Deviation{Actor: g.servers[0], Peers: others, At: at}, "", g.downAfter+g.ttl)
	}
}

// lead is how many one-way delays before another client's step a shifted client may start.
const lead = 8

// shifts moves each client's start so that its first requests cross those of the others.
func (g *generator) shifts() {
	for _, c := range g.clients {
		name := c.Name.Text
		first := slices.IndexFunc(g.calls, func(p point) bool { return p.Actor == name })
		if first < 0 || len(g.out) >= maxPoints {
			continue
		}
		var last time.Duration
		for _, other := range g.calls[first:] {
			for ahead := time.Duration(lead); ahead >= 0 && other.Actor != name; ahead-- {
				if by := (other.now - ahead*g.latency - g.calls[first].now).Truncate(time.Millisecond); by > last {
					last = by
					g.add(story.Deviation{Actor: name}, "", by)
				}
			}
		}
	}
}

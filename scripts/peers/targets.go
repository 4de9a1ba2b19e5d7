package main

import (
	"fmt"
	"io"
	"slices"
	"strings"
)

// A load is the situation in which a figure is measured.
type load int

const (
	alone   load = iota // one client
	distant             // the same, with distance added to each round trip
	relayed             // -contenders clients, each grant to another client
	crowded             // the same with crowdSize waiters
)

const crowdSize = 200

// A metric is one figure of a result.
type metric struct {
	name string
	load load
	of   func(*Result) float64
}

var (
	speed = metric{"uncontended, × bare requests", alone, func(r *Result) float64 {
		return r.Uncontended.ToFloor
	}}
	distantSpeed  = metric{"the same, 0.5 ms away", distant, speed.of}
	requests      = metric{"requests per grant", relayed, func(r *Result) float64 { return r.Relay.Requests }}
	crowdRequests = metric{fmt.Sprintf("requests per grant, %d waiters", crowdSize), crowded, requests.of}
	throughput    = metric{"grants a second", relayed, func(r *Result) float64 { return r.Relay.GrantsPerSecond }}
	fairness      = metric{"fewest to most grants", relayed, func(r *Result) float64 { return r.Relay.Fairness }}
)

type relation struct {
	sign  string
	holds func(figure, bound float64) bool
}

var (
	atLeast = relation{"≥", func(figure, bound float64) bool { return figure >= bound }}
	atMost  = relation{"≤", func(figure, bound float64) bool { return figure <= bound }}
	above   = relation{">", func(figure, bound float64) bool { return figure > bound }}
)

// A target compares a contender's figure with a bound. With peers, the bound is a multiple of
// their highest figure.
type target struct {
	backend, contender string
	metric             metric
	relation           relation
	bound              float64
	peers              []string
}

var redisPeers = []string{"redislock", "redsync", "rueidislock"}

var targets = []target{
	{"redis", "lockstep-do", speed, atLeast, 0.92, redisPeers},
	{"redis", "lockstep-do", distantSpeed, atLeast, 0.98, redisPeers},
	{"redis", "lockstep", speed, atLeast, 0.90, []string{"redislock"}}, // with a context that can be cancelled
	{"redis", "lockstep-fenced", speed, atLeast, 0.72, nil},
	{"redis", "lockstep-fair", speed, atLeast, 0.70, nil},
	{"etcd-nofsync", "lockstep", speed, atLeast, 0.93, []string{"concurrency"}},
	{"etcd-nofsync", "lockstep", distantSpeed, atLeast, 0.98, []string{"concurrency"}},
	{"zookeeper-nofsync", "lockstep", speed, atLeast, 0.97, []string{"go-zk"}},
	{"zookeeper-nofsync", "lockstep", distantSpeed, atLeast, 1.15, []string{"go-zk"}},
	{"postgres-nofsync", "lockstep", speed, atLeast, 0.78, nil},

	{"redis", "lockstep", requests, atMost, 5, nil},
	{"redis", "lockstep", crowdRequests, atMost, 6, nil},
	{"redis", "lockstep", throughput, above, 1, []string{floorName, "redislock-1ms"}}, // both poll every 1 ms

	// Locks with a queue serve evenly. The others must not starve anyone.
	{"redis", "lockstep-fair", fairness, atLeast, 0.9, nil},
	{"etcd-nofsync", "lockstep", fairness, atLeast, 0.9, nil},
	{"zookeeper-nofsync", "lockstep", fairness, atLeast, 0.9, nil},
	{"redis", "lockstep", fairness, atLeast, 0.5, nil},
	{"postgres-nofsync", "lockstep", fairness, atLeast, 0.5, nil},
}

func (t target) contenders() []string { return append([]string{t.contender}, t.peers...) }

// samples holds one result for each run of a measurement.
type samples map[measurement][]*Result

type measurement struct {
	backend, contender string
	load               load
}

// figures returns the sorted figures of all runs, or an error if a run went wrong.
func (t target) figures(s samples, contender string) ([]float64, error) {
	var figures []float64
	for _, r := range s[measurement{t.backend, contender, t.metric.load}] {
		if fault := r.fault(); fault != "" {
			return nil, fmt.Errorf("%s: %q", contender, fault)
		}
		figures = append(figures, t.metric.of(r))
	}
	if len(figures) == 0 {
		return nil, fmt.Errorf("%s was not measured", contender)
	}
	slices.Sort(figures)
	return figures, nil
}

// fault explains why the figures of r cannot be trusted; it is empty if they can.
func (r *Result) fault() string {
	if h := r.Relay; h != nil && (h.Grants == 0 || h.Violations+h.Errors > 0) {
		return strings.TrimSpace(fmt.Sprintf("%d grants, %d violations, %d errors %s", h.Grants, h.Violations, h.Errors, h.FirstError))
	}
	return r.Error
}

// judge returns the figure and the goal as text, and whether the median meets the goal.
func (t target) judge(s samples) (figure, goal string, met bool) {
	own, err := t.figures(s, t.contender)
	if err != nil {
		return err.Error(), "", false
	}
	median := quantile(own, 0.5)
	figure = fmt.Sprintf("%g (%g–%g)", median, own[0], own[len(own)-1])
	best, source := 1.0, ""
	for i, peer := range t.peers {
		theirs, err := t.figures(s, peer)
		if err != nil {
			return figure, err.Error(), false
		}
		if m := quantile(theirs, 0.5); i == 0 || m > best {
			best, source = m, fmt.Sprintf(" × %g (%s)", m, peer)
		}
	}
	if source != "" {
		figure += fmt.Sprintf(" = %.3f × the peer", median/best)
	}
	return figure, fmt.Sprintf("%s %g%s", t.relation.sign, t.bound, source), t.relation.holds(median, t.bound*best)
}

// writeTargets prints a Markdown table and returns an error if a target is missed.
func writeTargets(w io.Writer, ts []target, s samples) error {
	fmt.Fprint(w, "| lock | figure | median (range) | target | met |\n|---|---|--:|---|---|\n")
	missed := 0
	for _, t := range ts {
		figure, goal, met := t.judge(s)
		verdict := "yes"
		if !met {
			verdict = "NO"
			missed++
		}
		fmt.Fprintf(w, "| %s/%s | %s | %s | %s | %s |\n", t.backend, t.contender, t.metric.name, figure, goal, verdict)
	}
	if missed > 0 {
		return fmt.Errorf("%d of %d targets missed", missed, len(ts))
	}
	return nil
}

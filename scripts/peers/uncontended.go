package main

import (
	"context"
	"fmt"
	"runtime"
	"slices"
	"time"
)

// Uncontended holds the figures of a single client on a key of its own.
type Uncontended struct {
	OpsPerSecond float64   `json:"ops_per_s"`                   // lock+unlock pairs; median of the rounds
	Rounds       []float64 `json:"rounds_ops_per_s"`            // one for each round, in order
	ToFloor      float64   `json:"ratio_to_floor"`              // median of the rounds' ratios; 0 without a floor
	ToFloorQ1    float64   `json:"ratio_to_floor_q1,omitempty"` // lower quartile of them
	ToFloorQ3    float64   `json:"ratio_to_floor_q3,omitempty"` // upper quartile of them
	P50          float64   `json:"p50_us"`                      // of all pairs of all rounds
	P99          float64   `json:"p99_us"`
	Pairs        int       `json:"pairs"`                  // how many were timed
	Requests     float64   `json:"requests_per_pair"`      // sent by the client
	Detail       counts    `json:"server_counts_per_pair"` // the backend's own counters
}

// A lane is one contender's state through the rounds; the round trip has one, too.
type lane struct {
	name      string
	once      func() error // what is timed
	durations []time.Duration
	rounds    []float64 // calls of once per second, for each round
	counted   counts
}

// turn is how long a lane runs before the next one does. It is short because the machine's speed
// drifts: whether the kernel has put client and server on one core or on two changes a round trip by half.
const turn = 20 * time.Millisecond

// measureUncontended runs every entry for slice in each round, in short turns, so that a slow spell of the
// machine strikes all alike. Before, it runs rounds that are thrown away until warm has passed. It returns
// the results by contender and the median round trip.
func measureUncontended(
	ctx context.Context, srv *server, es []entry, rounds int, slice, warm time.Duration,
) (map[string]*Uncontended, time.Duration, error) {
	ping := &lane{name: "ping", counted: counts{}, once: func() error { return srv.ping(ctx) }}
	lanes := []*lane{ping}
	for _, e := range es {
		unlabel := label(ctx, "uncontended", e.name)
		c, err := e.open(srv.addr)
		unlabel()
		if err != nil {
			return nil, 0, fmt.Errorf("%s: %w", e.fullName(), err)
		}
		defer c.Close()
		lanes = append(lanes, &lane{name: e.name, counted: counts{}, once: pairOf(ctx, c, "uncontended-"+e.name)})
	}
	for start := time.Now(); time.Since(start) < warm; {
		if err := runRound(ctx, srv, lanes, turn); err != nil {
			return nil, 0, err
		}
	}
	for _, l := range lanes {
		l.durations, l.rounds, l.counted = nil, nil, counts{}
	}
	for range rounds {
		if err := runRound(ctx, srv, lanes, slice); err != nil {
			return nil, 0, err
		}
	}
	out := map[string]*Uncontended{}
	for _, l := range lanes[1:] {
		out[l.name] = l.result(lanes[1])
	}
	return out, quantile(ping.durations, 0.5), nil
}

func pairOf(ctx context.Context, c *Client, key string) func() error {
	if c.LockAndUnlock != nil {
		return func() error { return c.LockAndUnlock(ctx, key) }
	}
	return func() error {
		if err := c.Lock(ctx, key); err != nil {
			return fmt.Errorf("lock: %w", err)
		}
		if err := c.Unlock(ctx); err != nil {
			return fmt.Errorf("unlock: %w", err)
		}
		return nil
	}
}

// runRound gives each lane turns that add up to slice.
func runRound(ctx context.Context, srv *server, lanes []*lane, slice time.Duration) error {
	runtime.GC()
	calls, took := make([]int, len(lanes)), make([]time.Duration, len(lanes))
	for lap := range int((slice + turn - 1) / turn) {
		for i := range lanes {
			at := (i + lap) % len(lanes)
			n, d, err := lanes[at].turn(ctx, srv)
			if err != nil {
				return fmt.Errorf("%s: %w", lanes[at].name, err)
			}
			calls[at] += n
			took[at] += d
		}
	}
	for i, l := range lanes {
		l.rounds = append(l.rounds, float64(calls[i])/took[i].Seconds())
	}
	return nil
}

// turn runs the lane once and returns how many calls it made in how long.
func (l *lane) turn(ctx context.Context, srv *server) (int, time.Duration, error) {
	before, err := srv.count(ctx)
	if err != nil {
		return 0, 0, err
	}
	start := time.Now()
	unlabel := label(ctx, "uncontended", l.name)
	durations, err := timeFor(ctx, turn, l.once)
	unlabel()
	took := time.Since(start)
	if err != nil {
		return 0, 0, err
	}
	counted, err := srv.countSince(ctx, before)
	if err != nil {
		return 0, 0, err
	}
	l.counted.add(counted)
	l.durations = append(l.durations, durations...)
	return len(durations), took, nil
}

// result summarises the lane. It includes ratios if first is the floor.
func (l *lane) result(first *lane) *Uncontended {
	u := &Uncontended{
		Pairs:    len(l.durations),
		P50:      micros(quantile(l.durations, 0.5)),
		P99:      micros(quantile(l.durations, 0.99)),
		Requests: round(l.counted[total]/float64(len(l.durations)), 2),
		Detail:   l.counted.per(len(l.durations)),
	}
	var ratios []float64
	for i, ops := range l.rounds {
		u.Rounds = append(u.Rounds, round(ops, 0))
		if first.name == floorName {
			ratios = append(ratios, ops/first.rounds[i])
		}
	}
	u.OpsPerSecond = quantile(slices.Clone(u.Rounds), 0.5)
	u.ToFloor = round(quantile(ratios, 0.5), 3)
	u.ToFloorQ1, u.ToFloorQ3 = round(quantile(ratios, 0.25), 2), round(quantile(ratios, 0.75), 2)
	return u
}

// timeFor calls f until d has passed and returns how long each call took.
func timeFor(ctx context.Context, d time.Duration, f func() error) ([]time.Duration, error) {
	var took []time.Duration
	start := time.Now()
	for at := start; at.Sub(start) < d; {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		if err := f(); err != nil {
			return nil, err
		}
		now := time.Now()
		took = append(took, now.Sub(at))
		at = now
	}
	return took, nil
}

// per divides every counter but the total by n and drops what is then below one in a hundred.
func (c counts) per(n int) counts {
	out := counts{}
	for k, v := range c {
		if x := round(v/float64(n), 2); k != total && x > 0 {
			out[k] = x
		}
	}
	return out
}

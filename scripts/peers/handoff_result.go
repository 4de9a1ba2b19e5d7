package main

import (
	"cmp"
	"slices"
	"time"
)

// Handoff holds the figures of one contest.
type Handoff struct {
	GrantsPerSecond float64 `json:"grants_per_s"`
	Grants          int     `json:"grants"`
	HoldMean        float64 `json:"hold_mean_us"` // as slept, not as asked for

	// From the return of a release to the next grant, whoever gets it. It is negative where the server
	// wakes the next client before the releaser has read its own answer.
	GapMean float64 `json:"gap_mean_us"`
	GapP50  float64 `json:"gap_p50_us"`
	GapP99  float64 `json:"gap_p99_us"`

	FromCall float64 `json:"from_release_call_mean_us"` // the same from the *call* of the release

	SelfShare float64 `json:"self_share"` // of the grants, those that went to the releaser again

	MinGrants  int     `json:"min_grants"`        // of the client that got fewest
	MaxGrants  int     `json:"max_grants"`        // of the client that got most
	PerClient  []int   `json:"grants_per_client"` // in the order in which the clients connected
	Fairness   float64 `json:"fairness"`          // min / max
	LongestMS  float64 `json:"longest_wait_ms"`
	Requests   float64 `json:"requests_per_grant"`
	Detail     counts  `json:"server_counts_per_grant"`
	Violations int     `json:"violations"` // grants while another client held the lock
	Errors     int     `json:"errors"`
	FirstError string  `json:"first_error,omitempty"`
}

// result sums the run up.
func (r *contention) result(counted counts) *Handoff {
	slices.SortFunc(r.grants, func(a, b grant) int { return cmp.Compare(a.granted, b.granted) })
	h := &Handoff{
		Grants:          len(r.grants),
		GrantsPerSecond: round(float64(len(r.grants))/r.d.Seconds(), 1),
		Violations:      r.violations,
		Errors:          len(r.errors),
	}
	if len(r.errors) > 0 {
		h.FirstError = r.errors[0].Error()
	}
	if len(r.grants) == 0 {
		return h
	}
	var gaps, fromCall, holds []time.Duration
	self := 0
	perClient := make([]int, r.clients)
	longest := time.Duration(0)
	lastOf := make([]time.Duration, r.clients) // when each client last released the lock, or the start
	for i, g := range r.grants {
		perClient[g.client]++
		lastOf[g.client] = g.released
		longest = max(longest, g.granted-g.asked)
		holds = append(holds, g.releasing-g.granted)
		if i == 0 {
			continue
		}
		prev := r.grants[i-1]
		gaps = append(gaps, g.granted-prev.released)
		fromCall = append(fromCall, g.granted-prev.releasing)
		if prev.client == g.client {
			self++
		}
	}
	for _, at := range lastOf {
		longest = max(longest, r.d-at) // a wait that the end of the run cut short
	}
	h.HoldMean = micros(mean(holds))
	h.GapMean, h.GapP50, h.GapP99 = micros(mean(gaps)), micros(quantile(gaps, 0.5)), micros(quantile(gaps, 0.99))
	h.FromCall = micros(mean(fromCall))
	h.SelfShare = round(float64(self)/float64(max(len(gaps), 1)), 3)
	h.PerClient, h.MinGrants, h.MaxGrants = perClient, slices.Min(perClient), slices.Max(perClient)
	h.Fairness = round(float64(h.MinGrants)/float64(h.MaxGrants), 3)
	h.LongestMS = round(float64(longest)/1e6, 1)
	h.Requests = round(counted[total]/float64(h.Grants), 2)
	h.Detail = counted.per(h.Grants)
	return h
}

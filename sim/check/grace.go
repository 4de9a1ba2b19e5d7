package check

import "time"

// grace reports, once, that a condition has lasted for the bound.
type grace struct {
	since    int64
	lasts    bool
	reported bool
}

// begin restarts the timer for a new condition.
func (g *grace) begin(now int64) { g.since, g.lasts, g.reported = now, true, false }

// keep starts the timer when the condition begins, and stops it when the condition ends.
func (g *grace) keep(bad bool, now int64) {
	switch {
	case !bad:
		g.lasts = false
	case !g.lasts:
		g.begin(now)
	}
}

// overdue returns the condition's length in nanoseconds, the first time that it reaches the bound.
func (g *grace) overdue(now int64, bound time.Duration) (lasted int64, report bool) {
	if !g.lasts || g.reported || now-g.since < int64(bound) {
		return 0, false
	}
	g.reported = true
	return now - g.since, true
}

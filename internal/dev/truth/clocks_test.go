package truth

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// skew returns by how many nanoseconds the clock of the sign's lane is set ahead, and its gain in a
// second. An offset and a drift have no events, so only their readings show them; the scene's own
// tests compare those with scenario files.
func (c claim) skew() (ahead int64, rate float64) {
	var offset, jumps int64
	for _, e := range c.events[:c.e.Step+1] {
		if sign := map[string]float64{"jump": 1, "set-back": -1}[e.Fact.ID()]; sign != 0 && e.Actor == c.name() {
			jumps += int64(sign * nanoseconds(e.Fact.Args()[0].String()))
		}
		for _, r := range e.Readings {
			switch {
			case r.Actor != c.name():
			case r.Meter == trace.MeterOffset:
				offset = r.Value
			case r.Meter == trace.MeterDrift:
				rate = float64(r.Value) / 1e9
			}
		}
	}
	return offset + jumps, rate
}

// clockAt returns what the clock of the sign's lane shows at a virtual time.
func (c claim) clockAt(at int64) int64 {
	ahead, rate := c.skew()
	return ahead + int64(float64(at)*(1+rate))
}

var (
	sentTime = regexp.MustCompile(`_ms < (-?[\d.]+m?s)`)
	skews    = []wording{
		word(`right`, func(c claim) bool { return c.clockAt(1e9) == 1e9 }),
		saying(`TIME ahead`, func(c claim, p []string) bool { return about(p[0], c.clockAt(0)) }),
		saying(`TIME behind`, func(c claim, p []string) bool { return about(p[0], -c.clockAt(0)) }),
		saying(`(\S+)% (fast|slow)`, func(c claim, p []string) bool {
			_, rate := c.skew()
			percent, _ := strconv.ParseFloat(p[0], 64)
			return (p[1] == "fast") == (rate > 0) && math.Abs(percent/100/math.Abs(rate)-1) < 0.01
		}),
		saying(`says (-?)TIME`, func(c claim, p []string) bool {
			at := int64(math.Floor(float64(c.clockAt(c.e.At))/1e6) * 1e6)
			if m := sentTime.FindStringSubmatch(c.e.Text); m != nil {
				at = int64(nanoseconds(m[1]))
			}
			return c.ownEvent() && (p[0] == "-") == (at < 0) && about(p[1], max(at, -at))
		}),
	}
)

func (c claim) describesClock(p []string) bool {
	return p[0] == c.name() &&
		!slices.ContainsFunc(listed(p[1]), func(part string) bool { return !c.fits(skews, part) })
}

// timesVersion checks for how long a client's reads have had the same reply, within its call.
func (c claim) timesVersion(p []string) bool {
	since := c.e.At
	for _, e := range slices.Backward(c.events[:c.e.Step]) {
		if e.Actor != p[0] {
			continue
		}
		if e.Kind == trace.KindCall {
			break
		}
		if e.Kind == trace.KindReceive && e.Reply == c.e.Reply {
			since = e.At
		}
	}
	return c.ownEvent() && strings.Contains(c.e.Reply, "version") && about(p[1], c.e.At-since)
}

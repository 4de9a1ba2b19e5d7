package trace

import (
	"strconv"
	"time"
)

// Instant formats a virtual time or a duration in nanoseconds exactly, so that
// time.ParseDuration reads it back: in milliseconds below a second, in seconds below ten
// minutes, and as Go does beyond. Scenario files, flags and records use this form.
func Instant(ns int64) string {
	switch d := time.Duration(ns); {
	case ns < 0:
		return "-" + Instant(-ns)
	case d < time.Second:
		return decimal(float64(ns)/1e6) + "ms"
	case d < 10*time.Minute:
		return decimal(float64(ns)/1e9) + "s"
	default:
		return d.String()
	}
}

func decimal(f float64) string { return strconv.FormatFloat(f, 'f', -1, 64) }

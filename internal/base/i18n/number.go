package i18n

import (
	"strconv"
	"strings"
	"time"
)

// Duration formats a length or a virtual time for readers: 0.25 ms, 402 ms, 4.999 s, and from
// ten minutes on 3 h 5 min 0.006 s. It rounds to three decimals. Scenario files and
// flags use the exact form of trace.Instant instead.
func Duration(d time.Duration) string {
	if d < 0 {
		return "-" + Duration(d.Abs())
	}
	if fine := d.Round(time.Microsecond); fine < time.Second {
		return in(fine, time.Millisecond, " ms")
	}
	d = d.Round(time.Millisecond)
	if d < 10*time.Minute {
		return in(d, time.Second, " s")
	}
	var parts []string
	if hours := d.Truncate(time.Hour); hours > 0 {
		parts = append(parts, in(hours, time.Hour, " h"))
	}
	if minutes := (d % time.Hour).Truncate(time.Minute); minutes > 0 {
		parts = append(parts, in(minutes, time.Minute, " min"))
	}
	if seconds := d % time.Minute; seconds > 0 {
		parts = append(parts, in(seconds, time.Second, " s"))
	}
	return strings.Join(parts, " ")
}

func in(d, unit time.Duration, name string) string {
	return strconv.FormatFloat(float64(d)/float64(unit), 'f', -1, 64) + name
}

// Count formats n ≥ 0 with thousands separators: 4,999.
func Count(n int) string {
	s := strconv.Itoa(n)
	for i := len(s) - 3; i > 0; i -= 3 {
		s = s[:i] + "," + s[i:]
	}
	return s
}

package i18n

import (
	"fmt"
	"strconv"
	"time"

	"golang.org/x/text/language"
	"golang.org/x/text/message"
)

// Duration formats a length or a virtual time for readers, rounded to three decimals: 0.25 ms,
// 402 ms, 4.999 s. Long times stay in seconds, which are short and easy to compare. Scenario
// files and flags use the exact form of trace.Instant instead.
func Duration(d time.Duration) string {
	if d < 0 {
		return "-" + Duration(d.Abs())
	}
	if fine := d.Round(time.Microsecond); fine < time.Second {
		return in(fine, time.Millisecond, " ms")
	}
	return in(d.Round(time.Millisecond), time.Second, " s")
}

func in(d, unit time.Duration, name string) string {
	return strconv.FormatFloat(float64(d)/float64(unit), 'f', -1, 64) + name
}

// Plural formats n with a regular English noun: 1 lease, 2 leases.
func Plural[N int | int64](n N, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}

// Count formats n with thousands separators, which are the same in both languages: 4,999.
func Count(n int) string { return message.NewPrinter(language.English).Sprint(n) }

package whatif

import (
	"testing"
	"time"
)

func TestLine_sameTextAsParsed(t *testing.T) {
	x := safeRelease()
	for want, got := range map[string]string{
		"crash A at 1s":                   line("crash", "A", "at", time.Second),
		"drop reply of B SET#2":           line("drop", line("reply", "of", "B", "SET#2")),
		"delay request of B SET#2 by 2s":  line("delay", "request of B SET#2", "by", 2*time.Second),
		"partition A redis from 1s to 3s": line("partition", "A", "redis", "from", time.Second, "to", 3*time.Second),
	} {
		if parsed := x.parse(got); got != want || len(parsed) != 1 || parsed[0].String() != want {
			t.Errorf("%s: got %s, parsed as %v", want, got, parsed)
		}
	}
}

func TestRanged_limitOfTheLanguage(t *testing.T) {
	const limit = 10_000 * time.Hour
	m := menu{x: safeRelease()}
	m.ranged(t.Context(), []length{{d: time.Second}, {d: limit}, {d: limit + time.Second}}, func(d time.Duration) string {
		return "kill redis at 1ms; " + line("restart redis at", d, "from empty")
	})
	if len(m.offers) != 1 || len(m.offers[0].Options) != 2 {
		t.Errorf("the limit is not 10,000 hours: %v", m.offers)
	}
}

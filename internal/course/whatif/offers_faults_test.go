package whatif

import (
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/script"
)

func TestFaultLines_sameNameAsParsed(t *testing.T) {
	x, set := safeRelease(), &script.Place{Command: script.Word{Text: "SET"}, Nth: 2}
	for want, f := range map[string]script.Fault{
		"crash A at 1s":                   timed("crash", "A", time.Second),
		"drop reply of B SET#2":           placed("drop", "B", set, "reply"),
		"delay request of B SET#2 by 2s":  byLength(placed("delay", "B", set, "request"))(2 * time.Second)[0],
		"partition A redis from 1s to 3s": partition("A", []string{"redis"}, time.Second, 3*time.Second),
	} {
		parsed := x.parse(want)[0]
		if f.String() != want || subject(f) != subject(parsed) || x.predicate(f) != x.predicate(parsed) {
			t.Errorf("%s: got %s, named %q", want, &f, x.predicate(f).In(i18n.English))
		}
	}
}

func TestTooLong_limitOfTheLanguage(t *testing.T) {
	const limit = 10_000 * time.Hour
	if tooLong(timed("crash", "A", limit)) || !tooLong(timed("crash", "A", limit+time.Second)) {
		t.Error("the limit is not 10,000 hours")
	}
}

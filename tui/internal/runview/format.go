package runview

import (
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
)

// timeText formats nanoseconds of virtual time.
func timeText(ns int64) string { return i18n.Duration(time.Duration(ns)) }

// columnText fits a time into a column. It gives up the spaces first, and then precision.
func columnText(ns int64, width int) string {
	text := timeText(ns)
	for _, unit := range []time.Duration{1, 10 * time.Microsecond, 10 * time.Millisecond, 100 * time.Millisecond, time.Second, time.Minute, time.Hour} {
		if len(text) <= width {
			break
		}
		text = strings.ReplaceAll(i18n.Duration(time.Duration(ns).Round(unit)), " ", "")
	}
	return text
}

package lessondata

import (
	_ "embed"
	"strings"
	"sync"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/lessonid"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

//go:embed postponed.txt
var postponedTable string

// PostponedTo returns the step of a lesson's run before which a question is asked, or 0 if it is
// asked at its own mark.
func PostponedTo(id, question string, t *trace.Trace) int {
	moment := postponed()[lessonid.Short(id)+" "+question]
	if at, err := time.ParseDuration(moment); err == nil && int64(at) <= t.Header().End {
		return t.StepAt(int64(at))
	}
	for _, m := range t.Marks() {
		if m.Name == moment {
			return m.Step
		}
	}
	return 0
}

// postponed returns the moments by lesson and question, such as "why/08 a-pays".
var postponed = sync.OnceValue(func() map[string]string {
	all := map[string]string{}
	for line := range strings.SplitSeq(postponedTable, "\n") {
		if words := strings.Fields(line); len(words) == 3 && words[0] != "#" {
			all[words[0]+" "+words[1]] = words[2]
		}
	}
	return all
})

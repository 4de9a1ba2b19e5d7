package transcript

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// overlap reports the first two clients that work under one lock at once. A holder whose
// lease ends during its work breaks no default invariant, so the run would pass in silence.
func (t *transcript) overlap() {
	narrated := t.opts.Lesson != nil && !isChanged(t.r)
	if narrated || len(t.tr.Broken()) > 0 || slices.Contains(t.tr.Header().Checks, "one-at-work") {
		return
	}
	if o, found := timeline.FirstOverlap(t.tr); found {
		t.print(overlapNotice, o.First, o.Second, trace.Instant(o.From), trace.Instant(o.To))
	}
}

package search

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/story"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Finding is a story that goes wrong.
type Finding struct {
	Verdict Verdict
	// Limit is set for the verdict KnownLimit, and Declared says that the lock declares it.
	Limit    Limit
	Declared bool
	// Avoidable is the known limit that would explain a Defect, if the reference had it too.
	Avoidable Limit
	Story     story.Story
	// File is the story as a scenario file. Unless Err is set, it passes verification, and
	// Trace is the run of that file.
	File      []byte
	Trace     *trace.Trace
	Violation trace.StepViolation
	// Threshold is the index of a deviation that no longer breaks the invariant if it is
	// 1 ms shorter, or -1.
	Threshold int
	// Neighbour is a run that keeps the invariant, or nil: the one with that shorter
	// deviation or, without a threshold, the reference's run of the same story.
	Neighbour *trace.Trace
	// Withstood counts the runs of the reference that back the verdict Defect.
	Withstood int
	// Err and Line describe a panic or a stuck run. Line is empty if unknown.
	Err  error
	Line string

	setting i18n.Text
}

// Narrated returns File with an opening narration: the sentence and, for a known limit, the
// caveat. It returns File alone if that text does not fit on a line.
func (f *Finding) Narrated(lang i18n.Lang) []byte {
	text := f.Sentence(lang)
	if f.Verdict == KnownLimit {
		text = i18n.Sprintf("%v %v", "%v%v", text, f.caveat()).In(lang)
	}
	file := fmt.Appendf(slices.Clone(f.File), "tell %s: %s\n", script.StartMark, strings.Join(strings.Fields(text), " "))
	if _, err := script.Parse("story.scn", file); err != nil {
		return f.File
	}
	return file
}

// ErrNotRepeatable means that a story ran differently when it was replayed.
var ErrNotRepeatable = errors.New("the story does not repeat: does the lock use real time, randomness or global state?")

// Explain writes a story that breaks an invariant as a file, replays the file, and looks for
// a threshold; see [Bisect]. The verdict is KnownLimit or Unexplained. The error is that of
// a run, or [ErrNotRepeatable].
func Explain(ctx context.Context, st story.Story, invariant string) (*Finding, error) {
	o := Play(ctx, st)
	if o.Err != nil {
		return nil, o.Err
	}
	f := &Finding{Verdict: Unexplained, Story: o.finite(), Threshold: -1}
	if err := f.replay(ctx); err != nil {
		return nil, err
	}
	if !o.Breaks(invariant) || !slices.Equal(o.Broken(), f.Trace.Broken()) {
		return nil, fmt.Errorf("%s after %v: %w", invariant, st.Deviations, ErrNotRepeatable)
	}
	o.Trace = f.Trace
	if f.Violation, f.Limit = o.violation(invariant), o.Limit(invariant); f.Limit != "" {
		f.Verdict = KnownLimit
	}
	for i, d := range slices.Backward(st.Deviations) {
		if !HasThreshold(d.Class) {
			continue
		}
		if near := Play(ctx, withLength(st, i, d.Length-time.Millisecond)); near.Err == nil && !near.Breaks(invariant) {
			f.Threshold, f.Neighbour = i, near.Trace
			break
		}
	}
	return f, nil
}

// replay sets File and Trace.
func (f *Finding) replay(ctx context.Context) (err error) {
	if f.File, err = f.Story.File(ctx); err != nil {
		return err
	}
	saved := f.Story.Base
	saved.Params, saved.Faults = nil, nil
	if saved.Scenario, err = script.Parse("story.scn", f.File); err != nil {
		return err
	}
	r, err := saved.Run(ctx)
	if err != nil {
		return err
	}
	if !r.OK() {
		return ErrNotRepeatable
	}
	f.Trace = r.Trace
	return nil
}

// draft writes a story that cannot be run to its end as a file without a verdict.
func draft(st story.Story) ([]byte, error) {
	s, err := st.Settings()
	if err != nil {
		return nil, err
	}
	sc := *s.Scenario
	v, err := sc.VariantWith(variantOf(s), s.Params)
	if err != nil {
		return nil, err
	}
	file, err := sc.FormatVariant(v)
	for _, fault := range s.Faults {
		file = fmt.Appendf(file, "fault %s\n", fault)
	}
	return file, err
}

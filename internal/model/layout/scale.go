package layout

import (
	"fmt"
	"math"
	"slices"
	"strconv"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
)

// Scale is elastic time, on which a millisecond stays visible beside half a minute.
type Scale struct {
	Last     int // the last step on the scale
	StoryEnd int // the last stop of a narrated run, and else Last
	run      *scene.Run
	narrated bool // an author has marked where the story ends
}

// ScaleOf returns the scale of a whole run.
func ScaleOf(run *scene.Run) Scale {
	s := ScaleUpTo(run, len(run.Steps)-1)
	if n := len(run.Stops); n > 0 && len(run.Stops[n-1].Marks) > 0 && !run.Changed {
		s.narrated, s.StoryEnd = true, run.Stops[n-1].Step
	}
	return s
}

// ScaleUpTo returns a scale that ends at a step, and treats all of it as the story.
func ScaleUpTo(run *scene.Run, step int) Scale {
	step = max(0, min(step, len(run.Steps)-1))
	return Scale{Last: step, StoryEnd: step, run: run}
}

// Lengths of time that the weights depend on, in ms.
const (
	shortGap   = 4      // the weight of a longer gap grows with its logarithm,
	longestGap = 60_000 // up to this length
	roundTrip  = 2
	briefStory = 50 // in a shorter story, round trips matter
)

// Factors for the weight of a gap.
const (
	forRoundTrip  = 1.0 / 20
	besideStop    = 1.5
	beforeFailure = 2.2 // in a run about rows or several servers, which has much to label there
	afterPoint    = 0.2
	afterStory    = 0.05
)

// mostAmongRows limits the weight of a wait for a row, to leave room for the statements that lead to it.
const mostAmongRows = 0.6

// Weight returns the claim of so many milliseconds to spare room, before any factor.
func Weight(ms float64) float64 { return math.Log10(1 + min(ms, longestGap)/shortGap) }

func (s Scale) weigh(beats []Beat) {
	rows := s.run.Subject == timeline.SubjectRows
	wide := rows || s.run.RoleOf(s.run.Home) == scene.RoleFree
	firstFailure, point := s.turningPoints()
	for i := 1; i < len(beats); i++ {
		b, gap := &beats[i], beats[i].At-beats[i-1].At
		b.Weight = Weight(gap)
		switch {
		case rows:
			b.Weight = min(b.Weight, mostAmongRows)
		case gap <= roundTrip && s.run.Steps[s.StoryEnd].At >= briefStory:
			b.Weight *= forRoundTrip
		}
		if b.stop || beats[i-1].stop {
			b.Weight *= besideStop
		}
		switch {
		case b.First > s.StoryEnd:
			b.Weight *= afterStory
		case b.First > point:
			b.Weight *= afterPoint
		case wide && b.First <= firstFailure:
			b.Weight *= beforeFailure
		}
	}
}

// turningPoints returns the step of the first broken rule, or 0, and that of the last answer
// or newly broken rule. A run with neither has its point at its end.
func (s Scale) turningPoints() (firstFailure, point int) {
	broken := map[string]bool{}
	for i, v := range s.run.Violations {
		if i == 0 {
			firstFailure = v.Step
		}
		if !broken[v.Invariant] {
			broken[v.Invariant], point = true, v.Step
		}
	}
	for _, q := range s.run.Questions {
		point = max(point, q.AnswerStep)
	}
	if point == 0 || !s.narrated {
		point = s.Last
	}
	return firstFailure, point
}

// Times returns the instants on the scale, in order.
func (s Scale) Times() []float64 {
	return slices.Compact(slicex.Map(s.run.Steps[:s.Last+1], func(step scene.Step) float64 { return step.At }))
}

// A unit is the width of a message that takes a millisecond.
const (
	unitsPerWeight = 0.62
	statementUnits = 2.5 // on each side of a statement, for its label
	foldedUnits    = 4
	foldFrom       = 70 // a run with more instants, or with a crowd, is folded
)

// Gaps returns the distance in units from each of the [Scale.Times] to the next. Each gets a unit
// for its messages, and its share of a beat's weight. In a long run, the time between two beats is folded.
func (s Scale) Gaps() []float64 {
	times := s.Times()
	gaps, from := make([]float64, len(times)-1), 0
	for _, b := range s.Beats(0) {
		to, _ := slices.BinarySearch(times, b.At)
		for i := from; i < to; i++ {
			gaps[i] = 1 + unitsPerWeight*b.Weight*(times[i+1]-times[i])/(b.At-times[from])
		}
		if long := len(times) > foldFrom || s.run.Crowd != nil; long && to-from > foldedUnits+2 {
			Shrink(gaps[from+1:to-1], foldedUnits) // the outer gaps hold the messages around a change
		}
		from = to
	}
	statements := map[float64]bool{}
	for _, lane := range s.run.Lanes {
		for _, tag := range lane.Tags {
			if tag.Kind != scene.TagRenewal {
				statements[s.run.Steps[tag.Step].At] = true
			}
		}
	}
	for i, gap := range gaps {
		if statements[times[i]] || statements[times[i+1]] {
			gap = max(gap, statementUnits)
		}
		gaps[i], _ = strconv.ParseFloat(fmt.Sprintf("%.2g", gap), 64) // two digits keep a page's data short
	}
	return gaps
}

// Shrink narrows gaps in proportion until they take no more than so many units.
func Shrink(gaps []float64, most float64) {
	total := 0.0
	for _, gap := range gaps {
		total += gap
	}
	for i := range gaps {
		gaps[i] *= min(most/total, 1)
	}
}

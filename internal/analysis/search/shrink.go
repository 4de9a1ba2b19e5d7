package search

import (
	"context"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/story"
)

// shrinker removes from a story whatever its violation does not need.
type shrinker struct {
	best  story.Story
	keeps func(story.Story) bool
	tries int
}

const maxShrinkTries = 200

func shrink(st story.Story, keeps func(story.Story) bool) story.Story {
	s := shrinker{best: st, keeps: keeps}
	s.deviations()
	s.clients()
	for c := range s.best.Base.Scenario.Clients {
		s.steps(c)
	}
	s.resources()
	return s.best
}

func (s *shrinker) try(st story.Story) {
	if s.tries++; s.tries > maxShrinkTries {
		return
	}
	// A step may refer to a client or a resource that is gone.
	if _, err := st.Base.Scenario.FormatVariant(variantOf(st.Base)); err == nil && s.keeps(st) {
		s.best = st
	}
}

func without[T any](list []T, from, to int) []T { return slices.Concat(list[:from], list[to:]) }

func (s *shrinker) deviations() {
	for i := len(s.best.Deviations) - 1; i >= 0; i-- {
		s.try(story.Story{Base: s.best.Base, Deviations: without(s.best.Deviations, i, i+1)})
	}
}

// clients removes halves, then quarters and so on, so that a crowd takes few runs. Two
// clients stay, so that the story shows who is harmed.
func (s *shrinker) clients() {
	for size := len(s.best.Base.Scenario.Clients) / 2; size > 0; size /= 2 {
		for to := len(s.best.Base.Scenario.Clients); to >= size && len(s.best.Base.Scenario.Clients)-size >= 2; to -= size {
			s.try(rewritten(s.best, func(sc *script.Scenario) { sc.Clients = without(sc.Clients, to-size, to) }))
		}
	}
}

func (s *shrinker) steps(client int) {
	for i := len(s.best.Base.Scenario.Clients[client].Steps) - 1; i >= 0; i-- {
		steps := s.best.Base.Scenario.Clients[client].Steps
		if n := removable(steps[i:]); n > 0 && n < len(steps) {
			s.try(rewritten(s.best, func(sc *script.Scenario) {
				sc.Clients = slices.Clone(sc.Clients)
				sc.Clients[client].Steps = without(steps, i, i+n)
			}))
		}
	}
}

// removable returns how many of the first steps can only be removed together. An attempt
// goes with everything up to its release: a forgotten release, or a write outside the
// lock, would break any lock.
func removable(steps []script.Step) int {
	open := 0
	for i, step := range steps {
		switch step.Verb.Text {
		case "acquire", "try":
			open++
		case "release":
			open--
		case "write", "change", "take", "do", "clean-up":
		default:
			if i == 0 {
				return 0
			}
		}
		if open < 0 {
			return 0
		}
		if open == 0 {
			return i + 1
		}
	}
	return len(steps)
}

func (s *shrinker) resources() {
	for i := len(s.best.Base.Scenario.Resources) - 1; i >= 0; i-- {
		s.try(rewritten(s.best, func(sc *script.Scenario) { sc.Resources = without(sc.Resources, i, i+1) }))
	}
}

// HasThreshold reports whether deviations of a class get worse with their length.
func HasThreshold(c story.Class) bool {
	return slices.Contains([]story.Class{story.Shift, story.Partition, story.Delay, story.Pause, story.ClientClock, story.StoreClock}, c)
}

// Bisect shortens deviation i of a story for which breaks is true, until breaks is false for
// a length of 1 ms less. Still shorter lengths may break again. If ctx ends, it returns the
// shortest story so far.
func Bisect(ctx context.Context, st story.Story, i int, breaks func(Outcome) bool) story.Story {
	harmless, harmful := time.Duration(0), st.Deviations[i].Length
	for harmful-harmless >= 2*time.Millisecond && ctx.Err() == nil {
		middle := ((harmless + harmful) / 2).Truncate(time.Millisecond)
		if breaks(Play(ctx, withLength(st, i, middle))) {
			harmful = middle
		} else {
			harmless = middle
		}
	}
	return withLength(st, i, harmful)
}

// withLength changes the length of deviation i. A length of 0 removes the deviation.
func withLength(st story.Story, i int, length time.Duration) story.Story {
	st.Deviations = slices.Clone(st.Deviations)
	if st.Deviations[i].Length = length; length <= 0 {
		st.Deviations = without(st.Deviations, i, i+1)
	}
	return st
}

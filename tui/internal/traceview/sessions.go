package traceview

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// sessionLines describes what each session of a store does, holds, sees and waits for. It stops
// soon after limit lines.
func (s *stepView) sessionLines(store string, width, limit int) []cells.Line {
	var lines []cells.Line
	sessions := s.world.SessionsOf(store)
	slices.SortStableFunc(sessions, func(a, b trace.SessionChange) int {
		return s.timeline.CompareActors(a.Actor, b.Actor)
	})
	for _, c := range sessions {
		if len(lines) > limit {
			break
		}
		for _, l := range cells.Wrap(s.sessionLine(c), width-2) {
			if len(lines) > 0 && l[0].Look != looks.Title {
				l = append(cells.Line{{Text: "  "}}, l...)
			}
			lines = append(lines, l)
		}
	}
	return lines
}

func (s *stepView) sessionLine(c trace.SessionChange) cells.Line {
	l, between := cells.Line{{Text: c.Name, Look: looks.Title}}, " "
	add := func(text string, look cells.Look) {
		l, between = append(l, cells.Span{Text: between}, cells.Span{Text: text, Look: look}), s.Sign.Separator
	}
	if c.Waits == "" { // otherwise it says that it waits
		add(s.phrase(trace.Term(c.State), c.State), looks.Plain)
	}
	if len(c.Holds) > 0 {
		add(s.trf(txt.SessionHolds, some(s.held(c))), looks.Store)
	}
	switch {
	case c.Waits != "" && len(c.For) > 0:
		add(s.trf(txt.SessionBehind, s.phrase(c.WaitFact, c.Waits), some(c.For)), looks.Doubtful)
	case c.Waits != "":
		add(s.trf(txt.SessionWaits, s.phrase(c.WaitFact, c.Waits)), looks.Doubtful)
	}
	if c.Sees != "" {
		add(s.trf(txt.SessionSees, c.Sees), looks.Dim)
	}
	return l
}

// held returns the locks of a session in the view's language.
func (s *stepView) held(c trace.SessionChange) []string {
	facts := make([]trace.Fact, len(c.Holds))
	copy(facts, c.HoldFacts) // a record may lack them
	out := make([]string, len(c.Holds))
	for i, text := range c.Holds {
		out[i] = s.phrase(facts[i], text)
	}
	return out
}

// maxNamed is the number of names that an abbreviated list keeps.
const maxNamed = 3

// some joins names and abbreviates a long list.
func some(names []string) string {
	if len(names) <= maxNamed {
		return strings.Join(names, ", ")
	}
	shown := strings.Join(names[:maxNamed], ", ")
	if names[len(names)-1] == trace.AndMore {
		return shown + ", " + trace.AndMore
	}
	return fmt.Sprintf("%s +%d", shown, len(names)-maxNamed)
}

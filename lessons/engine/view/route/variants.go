package route

import (
	"fmt"
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

func screenID(variant string, follows bool, index int) ID {
	if follows {
		return ID(fmt.Sprintf("%d+%s", index, variant))
	}
	return ID(fmt.Sprintf("%d %s", index, variant))
}

// wholeID returns the opening from which a variant is shown whole.
func wholeID(variant string) ID { return screenID(variant, false, 0) }

// announce returns the labels of an edge to a variant.
func announce(v Variant) Edge { return Edge{Label: labelNext.With(v.Label), Short: labelNextVariant} }

func (p *Plan) questions(run *Run) []catalog.Prediction {
	if p.NoQuestions {
		return nil
	}
	return catalog.TextIn(run.Recording, i18n.English).Predictions
}

// wholePart shows a variant to a reader who has seen no other.
func (p *Plan) wholePart(v Variant) *part {
	opening := 0
	if p.Watching {
		opening = FirstWatchedStep(v.Run)
	}
	return p.variantPart(v, p.screensFrom(v.Run, opening), false)
}

// followingPart shows what is new in a variant after the earlier runs, which may be nil.
func (p *Plan) followingPart(v Variant, earlier []*Run) *part {
	opening := 0
	if before := earlier[len(earlier)-1]; before != nil && v.Run != nil {
		opening = Opening(v.Run.Recorded, before.Recorded)
	}
	screens, seen := p.screensFrom(v.Run, opening), narrations(earlier)
	last := screens[len(screens)-1]
	screens = slices.DeleteFunc(screens, func(s *Screen) bool {
		return s.Kind == KindStop && s != last && seen[narrationAt(v.Run, s.Step)] && !p.decisive(v.Run, s.Step)
	})
	return p.variantPart(v, screens, true)
}

// screensFrom returns an unlinked screen for each waypoint of a run, which may be nil.
func (p *Plan) screensFrom(run *Run, opening int) []*Screen {
	screens := []*Screen{{Kind: KindOpening, Step: opening}}
	if run == nil {
		return screens
	}
	questions := p.questions(run)
	for _, h := range Waypoints(run.Recorded, questions, opening)[1:] {
		s := &Screen{Kind: KindStop, Step: h.Step}
		for i := range questions {
			if h.Asks == &questions[i] {
				s.Kind, s.Question = KindQuestion, i+1
			}
		}
		screens = append(screens, s)
	}
	return screens
}

func (p *Plan) variantPart(v Variant, screens []*Screen, follows bool) *part {
	for i, s := range screens {
		s.ID, s.Variant, s.Follows = screenID(v.Name, follows, i), v.Name, follows
	}
	screens[len(screens)-1].Last = true
	if v.Run != nil {
		offerSigns(screens, v.Run)
		p.keepHintsOffThePoint(screens, v.Run)
	}
	return chain(screens, announce(v))
}

// decisive reports whether a stop must be seen even if its narration is not new: it breaks a rule,
// or shows the answer to a question.
func (p *Plan) decisive(run *Run, stop int) bool {
	answers := func(q catalog.Prediction) bool { return !q.Aside && stop == catalog.AnswerStep(&q) }
	return slices.ContainsFunc(p.questions(run), answers) || len(run.Timeline.BrokenAt(stop)) > 0
}

// narrations returns the texts of the main stops of runs.
func narrations(runs []*Run) map[string]bool {
	texts := map[string]bool{}
	for _, run := range runs {
		if run == nil {
			continue
		}
		for _, stop := range MainStops(run.Recorded) {
			if text := narrationAt(run, stop); text != "" {
				texts[text] = true
			}
		}
	}
	return texts
}

// narrationAt returns the English narration of a step, so that both languages get the same screens.
func narrationAt(run *Run, step int) (text string) {
	for _, m := range run.Timeline.MarksOn(step) {
		text += catalog.TextIn(run.Recording, i18n.English).Narration[m.Name].Body
	}
	return text
}

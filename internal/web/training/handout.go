package training

import (
	"html/template"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/agenda"
	"github.com/lockstep-sim/lockstep/internal/model/listing"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/internal/web/picture"
)

// takeaway is a lesson on the handout.
type takeaway struct {
	Title, Command string
	Remember       string // Markdown
	Run            string // Markdown that describes the variant of Outcome
	Ending         scene.Ending
	Outcome        scene.Outcome // the wrong one, if there is one
	Figure         template.HTML // of Outcome; empty if the ending has a table
	Library        string
	Cure           *listing.Panel // nil unless the plan shows the Java
}

// handout holds the lessons, and the slides with which the plan ends.
type handout struct {
	Lessons []takeaway
	Slides  []agenda.Part
}

// handout returns nil if there is nothing to take away.
func (t *training) handout() *handout {
	first := len(t.Parts)
	for first > 0 && t.Parts[first-1].Kind == agenda.Talk {
		first--
	}
	h := &handout{t.takeaways(), slices.DeleteFunc(slices.Clone(t.Parts[first:]), func(p agenda.Part) bool { return p.Text == "" })}
	if len(h.Lessons)+len(h.Slides) == 0 {
		return nil
	}
	return h
}

func (t *training) takeaways() (all []takeaway) {
	for _, p := range t.parts {
		if p.Kind != agenda.Lesson {
			continue
		}
		ending, runs := p.ending()
		shown := max(slices.IndexFunc(ending.Outcomes, func(o scene.Outcome) bool { return o.Answer.Tone == scene.ToneWrong }), 0)
		item := takeaway{Title: p.Title, Command: p.runs[0].command(p.Lesson, ""), Remember: p.remember(), Ending: ending, Outcome: ending.Outcomes[shown]}
		if java := p.Lesson.Java; p.Java {
			item.Library, item.Cure = java.Library, &listing.Panels(java)[1]
		}
		if ending.Table == nil {
			r := runs[shown]
			item.Command, item.Run = r.command(p.Lesson, ""), t.say("thisRun", r.description())
			item.Figure = r.stills.Figure(item.Outcome.Step, picture.Options{Width: 320, Height: r.height(135, 23), Type: 8.5, Ahead: 0.26, Bare: true})
		}
		all = append(all, item)
	}
	return all
}

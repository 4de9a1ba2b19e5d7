package slides

import (
	"cmp"
	"fmt"
	"path"
	"path/filepath"
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/web/picture"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/prose"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/scene"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/sentence"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// run is a variant with its pictures and texts. An event is a step of its trace.
type run struct {
	agenda.Showing
	stills *picture.Stills
	texts  catalog.Explanations
	lang   i18n.Lang
}

func newRun(shown agenda.Showing, lang i18n.Lang, keep ...int) (*run, error) {
	for _, h := range shown.Waypoints() {
		keep = append(keep, h.Step)
	}
	stills, err := picture.NewStills(shown.Recording, lang, keep...)
	if err != nil {
		return nil, fmt.Errorf("the run is %w; end it earlier with `until`, or use fewer clients", err)
	}
	return &run{shown, stills, catalog.TextIn(shown.Recording, lang), lang}, nil
}

func (r *run) step(event int) int { return r.stills.StepUpTo(event) }

func (r *run) time(event int) string {
	return i18n.Duration(scene.Duration(r.stills.Steps[r.step(event)].At))
}

// speakerNote is a narration, in Markdown, with its time.
type speakerNote struct {
	Time, Text string
}

// narration returns what the lesson says about the events after one and up to another.
func (r *run) narration(after, upTo int) (all []speakerNote) {
	for _, m := range r.Recording.Trace.Marks() {
		if text := r.texts.Narration[m.Name].Body; text != "" && m.Step > after && m.Step <= upTo {
			all = append(all, speakerNote{r.time(m.Step), text})
		}
	}
	return all
}

// story returns the latest narration in an event's instant that comes after another event, or
// else the run's own sentence.
func (r *run) story(after, event int) string {
	if all := r.narration(after, event); len(all) > 0 && all[len(all)-1].Time == r.time(event) {
		return all[len(all)-1].Text
	}
	text := r.stills.Steps[r.step(event)].Sentence.In(r.lang)
	if e := r.Recording.Trace.Event(event); e.Kind == trace.KindExec && e.Sent().Name == "SELECT" && e.Reply != "" {
		text += say(r.lang, "returns", sentence.Reply(e).In(r.lang))
	}
	return prose.Escape(text)
}

// description returns the variant's sentence, or else its name, in Markdown.
func (r *run) description() string { return cmp.Or(r.Variant.Text, prose.Escape(r.Variant.Name)) }

// plan is a client's script.
type plan struct{ Client, Steps string }

// plans returns the script of each client of a duel's run.
func (r *run) plans() (all []plan) {
	for _, lane := range r.stills.Lanes {
		if !lane.Plan.IsZero() {
			all = append(all, plan{lane.Name.In(r.lang), lane.Plan.In(r.lang)})
		}
	}
	return all
}

// command returns the shell command that opens the run. It omits the folders of a user's
// file, which are private.
func (r *run) command(lesson catalog.Lesson, at string) string {
	setup := catalog.Setup{Lesson: lesson.ID, OnServer: r.OnServer}
	if isFile := r.Steps != "" && !isIncident(lesson.ID); isFile {
		setup.Lesson = filepath.Base(lesson.ID)
	}
	if len(lesson.Variants) > 0 && lesson.Variants[0].Name != r.Variant.Name {
		setup.Variant = r.Variant.Name
	}
	return catalog.Command(setup, at)
}

func isIncident(id string) bool {
	return path.Dir(id)+"/" == catalog.IncidentPrefix && path.Ext(id) == ""
}

// ending returns the point of a lesson, and the run of each outcome.
func (p *part) ending() (e scene.Ending, runs []*run) {
	var variants []scene.Variant
	for _, r := range p.runs {
		variants = append(variants, scene.Variant{Variant: r.Variant, Recording: r.Recording, Run: r.stills.Run})
	}
	e = scene.EndingOf(variants)
	for _, o := range e.Outcomes {
		runs = append(runs, p.runs[slices.IndexFunc(p.runs, func(r *run) bool { return r.Variant.Name == o.Variant })])
	}
	return e, runs
}

// remember returns a lesson's points, in Markdown, or "".
func (p *part) remember() string { return p.runs[len(p.runs)-1].texts.Summary }

// height returns least, or more for a run with many lanes.
func (r *run) height(least, perLane float64) float64 {
	return max(least, perLane*float64(len(r.stills.Lanes)))
}

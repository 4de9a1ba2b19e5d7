// Package tasks has the interview tasks, in which somebody reads real code and predicts two of its runs.
// A seed draws the numbers, and the runs give the answers.
package tasks

import (
	"context"
	"embed"
	"fmt"
	"os"
	"strings"
	"sync"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/base/suggest"
	"github.com/lockstep-sim/lockstep/base/yamlfile"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/internal/excerpt"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/sim/locksource"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
)

//go:embed files
var files embed.FS

// task is an entry of files/tasks.yaml. Most fields are those of [catalog.Task].
type task struct {
	ID                string // its scenario is files/ID.scn, whose mark "stop" ends the stopped picture
	Title             i18n.Text
	File              string   // of impl/
	Names             []string // the declarations to show
	Values            string   // offers, as [ParseOffer] reads them, with spaces between them
	Headline          string   // of its ends, as in a lesson's manifest; may be empty
	Help              i18n.Text
	Lesson            string
	Intro, Story, Ask i18n.Text // in the story, $NAME stands for a drawn value
	Difference        i18n.Text
	FollowUps         []catalog.TaskFollowUp `yaml:"follow-ups"`
	Grades            catalog.Grades
}

// all panics if the embedded file has a mistake.
var all = sync.OnceValue(func() (list []task) {
	const name = "files/tasks.yaml"
	src, err := files.ReadFile(name)
	if err == nil {
		_, err = yamlfile.Decode(name, src, &list)
	}
	if err != nil {
		panic(err)
	}
	return list
})

// IDs returns the names of the built-in tasks, the easiest first.
func IDs() []string { return slicex.Map(all(), func(t task) string { return t.ID }) }

// Check returns an error that lists the tasks, unless id names one.
func Check(id string) error {
	if _, known := rules[id]; known {
		return nil
	}
	if near := suggest.DidYouMean(id, IDs()); near != "" {
		return fmt.Errorf("no task %q%s", id, near)
	}
	return fmt.Errorf("no task %q: the tasks are %s", id, strings.Join(IDs(), ", "))
}

// Draw returns a built-in task with the numbers that a seed gives. It fails like [Check], or if ctx ends.
func Draw(ctx context.Context, id string, seed uint64) (*catalog.Task, error) {
	if err := Check(id); err != nil {
		return nil, err
	}
	t := slicex.Find(all(), func(t task) bool { return t.ID == id })
	code, err := t.code()
	if err != nil {
		return nil, err
	}
	draws, err := t.draws()
	if err != nil {
		return nil, err
	}
	out := &catalog.Task{
		ID: id, Title: t.Title, Code: code, Intro: t.Intro, Clients: rules[id].clients,
		Help: t.Help, Difference: t.Difference, FollowUps: t.FollowUps, Grades: t.Grades, Lesson: t.Lesson,
	}
	chosen, err := pair(draws, Lot(seed, id))
	if err != nil {
		return nil, err
	}
	for _, d := range chosen {
		r, err := d.Run(ctx)
		if err != nil {
			return nil, err
		}
		answer := rules[id].observe(r.Trace)
		out.Runs = append(out.Runs, catalog.TaskRun{
			Story: t.story(d, chosen[0]), Ask: t.Ask,
			Stopped: stopped(r, markedStep(r.Trace, "stop")), Whole: whole(r),
			Answer: answer, Result: out.InWords(answer), Breaks: len(r.Trace.Broken()) > 0,
			Why: rules[id].predict(durations(d)).why,
		})
	}
	shareAxis(out.Runs)
	for _, r := range out.Runs {
		r.Whole.Focus.Headline = t.Headline
	}
	return out, nil
}

// code returns the task's declarations without their comments, which would tell the answer.
func (t *task) code() ([]catalog.CodeLine, error) {
	source, err := locksource.Read(t.File)
	if err != nil {
		return nil, err
	}
	lines, err := excerpt.Uncommented(t.File, source, t.Names)
	return slicex.Map(lines, func(line string) catalog.CodeLine { return catalog.CodeLine{Text: line} }), err
}

// Example returns a run in which nothing goes wrong, to explain the pictures with.
func Example(ctx context.Context) (*catalog.Recording, error) {
	sc, err := scenario("example")
	if err != nil {
		return nil, err
	}
	r, err := runner.Settings{Scenario: sc}.Run(ctx)
	if err != nil {
		return nil, err
	}
	return whole(r), nil
}

func scenario(id string) (*script.Scenario, error) {
	name := "files/" + id + ".scn"
	src, err := files.ReadFile(name)
	if err != nil {
		return nil, err
	}
	return script.Parse(name, src)
}

// draws returns every combination of the task's values, except those in which milliseconds would decide.
func (t *task) draws() ([]draw, error) {
	sc, err := scenario(t.ID)
	if err != nil {
		return nil, err
	}
	var offers []Offer
	for word := range strings.FieldsSeq(t.Values) {
		offer, err := ParseOffer(word)
		if err != nil {
			return nil, err
		}
		offers = append(offers, offer)
	}
	var kept []draw
	for _, d := range combine(sc, "", offers) {
		if p := rules[t.ID].predict(durations(d)); !p.tie {
			d.breaks, d.answer = p.breaks, p.answer
			kept = append(kept, d)
		}
	}
	return kept, nil
}

// story puts a draw's values into the story, and makes those bold that differ from the first draw's.
func (t *task) story(d, first draw) i18n.Text {
	return i18n.Of(func(lang i18n.Lang) string {
		return os.Expand(t.Story.In(lang), func(name string) string {
			value := i18n.Duration(durations(d)[name])
			if d.Params[name] != first.Params[name] {
				return "**" + value + "**"
			}
			return value
		})
	})
}

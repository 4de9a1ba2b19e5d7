package page

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// variantData is a scene with its texts; see js/types.d.ts.
type variantData struct {
	*scene.Run
	change
	Name      string            `json:"name"`
	Verdict   catalog.Verdict   `json:"verdict"`
	About     Text              `json:"about"` // HTML
	Spoiler   bool              `json:"spoiler,omitempty"`
	Lesson    Text              `json:"lesson,omitzero"`  // HTML; left out if it equals the first variant's
	Summary   Text              `json:"summary,omitzero"` // likewise
	Plans     []Text            `json:"plans"`            // by lane
	Moments   []moment          `json:"moments"`
	Questions []question        `json:"questions"`
	Rules     map[string]Text   `json:"rules"`   // the titles of broken invariants
	Differs   map[string][2]int `json:"differs"` // by earlier variant: the first different step here and there
	Excerpts  []excerpt         `json:"excerpts"`
	Running   scene.Track[int]  `json:"running"` // an index into Excerpts, from 1; negated if it ran at an earlier instant

	line *timeline.Timeline
}

type moment struct {
	Step  int      `json:"step"`
	Marks []string `json:"marks,omitempty"`
	Text  Text     `json:"text"` // HTML
}

type question struct {
	Step    int    `json:"step"` // the one before which it is asked
	Told    int    `json:"told"` // the step that tells the answer, Step or later
	Text    Text   `json:"text"`
	Choices []Text `json:"choices"`
	Answer  int    `json:"answer"`
}

func (p *Page) describe(v Variant) (*variantData, error) {
	line := timeline.New(v.Recording.Trace)
	en := v.Recording.Texts[i18n.English]
	zh, translated := v.Recording.Texts[i18n.Chinese]
	if !translated {
		zh = en
	}
	untold := untoldFrom(line, v.change.Base != "")
	stops := line.StopsWithUntold(untold)
	keep := slices.Clone(stops)
	for _, q := range en.Predictions {
		keep = append(keep, q.Event-1, q.Event)
	}
	run, err := scene.New(line, keep...)
	if err != nil {
		return nil, err
	}
	d := &variantData{
		Run: run, change: v.change, Name: scene.Clean(v.Name), Verdict: v.Verdict, Spoiler: v.Spoiler, line: line,
		About:   convert(p.markdown, v.Text.En, v.Text.Zh),
		Lesson:  convert(p.markdown, en.Lesson, zh.Lesson),
		Summary: convert(p.markdown, en.Summary, zh.Summary),
		Rules:   map[string]Text{}, Differs: map[string][2]int{},
	}
	if len(p.variants) > 0 && d.Lesson == p.variants[0].Lesson && d.Summary == p.variants[0].Summary {
		d.Lesson, d.Summary = Text{}, Text{}
	}
	for _, name := range line.Trace.Broken() {
		d.Rules[name] = convert(scene.Clean, cmp.Or(en.Invariants[name], name), cmp.Or(zh.Invariants[name], name))
	}
	for _, other := range p.variants {
		if here, there, differ := timeline.FirstDifference(line, other.line); differ {
			d.Differs[other.Name] = [2]int{run.StepOf(here), other.StepOf(there)}
		}
	}
	d.addMoments(stops, untold, en.Narration, zh.Narration, p.markdown)
	d.addQuestions(en.Predictions, zh.Predictions)
	d.addPlans(v.Scenario, v.Set)
	d.addExcerpts(p.source.Library)
	return d, nil
}

// untoldFrom returns the first event of the part that no author has marked: all of a run
// without marks, and what follows the last mark of a changed run.
func untoldFrom(line *timeline.Timeline, changed bool) int {
	marks, last := line.Trace.Marks(), 0
	if len(marks) > 0 && !changed {
		return line.Len() + 1
	}
	for _, m := range marks {
		last = max(last, m.Step)
	}
	return last + 1
}

// addMoments makes a moment of every mark. Another stop becomes one if it breaks an
// invariant for the first time outside a marked instant, or if it is in the untold part.
func (d *variantData) addMoments(stops []int, untold int, en, zh map[string]catalog.Narration, markdown func(string) string) {
	marked, broken := map[int64]bool{}, map[string]bool{}
	for _, m := range d.line.Trace.Marks() {
		marked[d.line.At(m.Step)] = true
	}
	for _, event := range stops {
		if event == 0 {
			continue
		}
		m, news := moment{Step: d.StepOf(event)}, false
		for _, v := range d.line.Trace.Event(event).Violations {
			news = news || !broken[v.Invariant]
			broken[v.Invariant] = true
		}
		for _, mark := range d.line.MarksAt(event) {
			if mark.Step == event {
				m.Marks = append(m.Marks, mark.Name)
				m.Text.En += markdown(en[mark.Name].Body)
				m.Text.Zh += markdown(zh[mark.Name].Body)
			}
		}
		if m.Marks != nil || event >= untold || news && !marked[d.line.At(event)] {
			d.Moments = append(d.Moments, m)
		}
	}
}

func (d *variantData) addQuestions(en, zh []catalog.Prediction) {
	for i, e := range en {
		z := e
		if i < len(zh) && len(zh[i].Choices) == len(e.Choices) {
			z = zh[i]
		}
		q := question{Step: d.StepOf(e.Event), Text: convert(scene.Clean, e.Text, z.Text), Answer: e.Answer}
		q.Told = q.Step
		if e.Explained > e.Event && (i+1 == len(en) || e.Explained < en[i+1].Event) { // one answer is pending at a time
			q.Told = d.StepOf(e.Explained)
		}
		for j, c := range e.Choices {
			q.Choices = append(q.Choices, convert(scene.Clean, cmp.Or(c.Text, c.Value), cmp.Or(z.Choices[j].Text, c.Value)))
		}
		d.Questions = append(d.Questions, q)
	}
}

// addPlans words each client's script. The crowd's lane gets that of its last member.
func (d *variantData) addPlans(sc *script.Scenario, set []string) {
	name := d.line.Header.Variant
	if sc == nil || sc.Variant(name) == nil {
		return
	}
	params := sc.ParamsOf(sc.Variant(name))
	for _, setting := range set {
		key, value, _ := strings.Cut(setting, "=")
		params[key] = value
	}
	members := sc.Members(name, params)
	d.Plans = make([]Text, len(d.Lanes))
	for _, m := range slices.Backward(members) {
		// The crowd's lane follows those of the other clients.
		i := slices.IndexFunc(d.Lanes, func(l scene.Lane) bool { return l.Name == scene.Plain(m.Name) || l.Role == scene.RoleCrowd })
		if i >= 0 && d.Plans[i] == (Text{}) {
			d.Plans[i] = plan(m.Steps, params)
		}
	}
}

var parameter = regexp.MustCompile(`\$[\w-]+`)

func plan(steps []script.Step, params map[string]string) Text {
	words := make([]string, len(steps))
	for i, s := range steps {
		words[i] = parameter.ReplaceAllStringFunc(s.String(), func(ref string) string { return cmp.Or(params[ref[1:]], ref) })
	}
	return scene.Plain(strings.Join(words, " · "))
}

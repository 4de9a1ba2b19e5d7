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
	Name     string            `json:"name"`
	Verdict  catalog.Verdict   `json:"verdict"`
	About    i18n.Text         `json:"about"` // HTML
	Spoiler  bool              `json:"spoiler,omitempty"`
	Lesson   i18n.Text         `json:"lesson,omitzero"`  // HTML; left out if it equals the first variant's
	Summary  i18n.Text         `json:"summary,omitzero"` // likewise
	Plans    []i18n.Text       `json:"plans"`            // by lane
	Stops    []stop            `json:"stops"`
	Differs  map[string][2]int `json:"differs"` // by earlier variant: the first different step here and there
	Excerpts []excerpt         `json:"excerpts"`
	Running  scene.Track[int]  `json:"running"` // an index into Excerpts, from 1; negated if it ran at an earlier instant

	timeline *timeline.Timeline
}

// stop is a stop with the narration of its marks.
type stop struct {
	scene.Stop
	Text i18n.Text `json:"text"` // HTML
}

func (p *Page) describe(v Variant) (*variantData, error) {
	tl := timeline.New(v.Recording.Trace)
	if v.change.Base != "" {
		tl = tl.AsChanged()
	}
	run, err := scene.OfRecording(v.Recording, tl)
	if err != nil {
		return nil, err
	}
	en, zh := catalog.TextIn(v.Recording, i18n.English), catalog.TextIn(v.Recording, i18n.Chinese)
	d := &variantData{
		Run: run, change: v.change, Name: scene.Clean(v.Name), Verdict: v.Verdict, Spoiler: v.Spoiler, timeline: tl,
		About:   convert(p.markdown, v.Text.En, v.Text.Zh),
		Lesson:  convert(p.markdown, en.Lesson, zh.Lesson),
		Summary: convert(p.markdown, en.Summary, zh.Summary),
		Differs: map[string][2]int{},
	}
	if len(p.variants) > 0 && d.Lesson == p.variants[0].Lesson && d.Summary == p.variants[0].Summary {
		d.Lesson, d.Summary = i18n.Text{}, i18n.Text{}
	}
	for _, other := range p.variants {
		if here, there, differ := timeline.FirstDifference(tl, other.timeline); differ {
			d.Differs[other.Name] = [2]int{run.StepOf(here), other.StepOf(there)}
		}
	}
	for _, s := range run.Stops {
		narrated := stop{Stop: s}
		for _, mark := range s.Marks {
			narrated.Text.En += p.markdown(en.Narration[mark].Body)
			narrated.Text.Zh += p.markdown(zh.Narration[mark].Body)
		}
		d.Stops = append(d.Stops, narrated)
	}
	d.addPlans(v.Scenario, v.Set)
	d.addExcerpts(p.source.Library)
	return d, nil
}

// addPlans words each client's script. The crowd's lane gets that of its last member.
func (d *variantData) addPlans(sc *script.Scenario, set []string) {
	name := d.timeline.Header.Variant
	if sc == nil || sc.Variant(name) == nil {
		return
	}
	params := sc.ParamsOf(sc.Variant(name))
	for _, setting := range set {
		key, value, _ := strings.Cut(setting, "=")
		params[key] = value
	}
	members := sc.Members(name, params)
	d.Plans = make([]i18n.Text, len(d.Lanes))
	for _, m := range slices.Backward(members) {
		// The crowd's lane follows those of the other clients.
		i := slices.IndexFunc(d.Lanes, func(l scene.Lane) bool { return l.Name == scene.Plain(m.Name) || l.Role == scene.RoleCrowd })
		if i >= 0 && d.Plans[i].IsZero() {
			d.Plans[i] = plan(m.Steps, params)
		}
	}
}

var parameter = regexp.MustCompile(`\$[\w-]+`)

func plan(steps []script.Step, params map[string]string) i18n.Text {
	words := make([]string, len(steps))
	for i, s := range steps {
		words[i] = parameter.ReplaceAllStringFunc(s.String(), func(ref string) string { return cmp.Or(params[ref[1:]], ref) })
	}
	return scene.Plain(strings.Join(words, " · "))
}

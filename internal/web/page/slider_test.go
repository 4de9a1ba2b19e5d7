package page

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/course/library"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/lessons"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// evidence is, for each slider, a pattern for the events of a run that has the sentence's value.
// An event reads "TIME ACTOR TEXT". {v} is the value, {ms} its milliseconds, and {v+N} is N ms later.
var evidence = map[string]string{
	"why/01": `{v} B .*acquire`, "redis/01": `{v} A .*crashes`, "redis/02": `\S+ A .*work {v}`, "redis/05": `\S+ A .*work {v}`,
	"redis/15": `\S+ A .*paused for {v}`, "fencing/01": `{v+403} report WRITE report = 1`, "redis/09": `({v+1} replica1|5.002s B .*granted)`,
	"redis/13": `2s n3 .* {v}`, "zookeeper/02": `\S+ W{v} `, "database/01": `.*now \+ {ms}\b`,
	"why/03": `\S+ A .*paused for {v}`, "choose/01": `.*PX {ms}\b`,
}

func TestNewSlider_course(t *testing.T) {
	sweep.Only(t)
	lib := library.New(nil)
	for _, id := range lessons.Path() {
		t.Run(id, func(t *testing.T) {
			t.Parallel()
			sc, err := scenarios.Load(id)
			if err != nil {
				t.Fatal(err)
			}
			src := Source{Library: lib, ID: id, Scenario: sc}
			s, err := NewSlider(t.Context(), src)
			if s == nil {
				t.Fatalf("no slider: %v", err)
			}
			checkOutcomes(t, s)
			checkValues(t, src, s)
			if data, err := s.encode(); err != nil || len(data) > 80_000 {
				t.Errorf("the slider has %d bytes: %v", len(data), err)
			}
		})
	}
}

func checkOutcomes(t *testing.T, s *Slider) {
	if n := len(s.Positions); n < 8 || n > 12 {
		t.Errorf("%d positions, want 8 to 12", n)
	}
	answer := func(position, option int) i18n.Text { return s.Positions[position].Runs[option].Answer.Value }
	if last := len(s.Positions) - 1; answer(0, 0) == answer(last, 0) && answer(0, 1) == answer(last, 1) {
		t.Errorf("both ends give %q and %q", answer(0, 0).En, answer(0, 1).En)
	}
	if answer(s.Start, 0) == answer(s.Start, 1) || s.Positions[s.Start].Runs[1].Answer.Tone == scene.ToneWrong {
		t.Errorf("at first the switch leads from %q to %q", answer(s.Start, 0).En, answer(s.Start, 1).En)
	}
	for _, p := range s.Positions {
		if p.Runs[0].Ask != s.Positions[0].Runs[0].Ask {
			t.Errorf("at %s the question changes to %q", p.Value, p.Runs[0].Ask.En)
		}
		for _, shot := range p.Runs {
			if v := shot.Figure.Violations; shot.Answer.Tone == scene.ToneWrong && (len(v) == 0 || v[0].Step >= len(shot.Figure.Steps.At)) {
				t.Errorf("at %s the answer is %q, but no rule breaks within the axis", p.Value, shot.Answer.Value.En)
			}
		}
	}
}

func checkValues(t *testing.T, src Source, s *Slider) {
	table, _ := sliderOf(src.ID)
	for i, p := range table.positions() {
		var events strings.Builder
		for _, o := range table.Options {
			played, err := src.playAt(t.Context(), o.Variant, p)
			if err != nil {
				t.Fatal(err)
			}
			for step, run := 1, played.Recording.Trace; step <= run.Len(); step++ {
				e := run.Event(step)
				fmt.Fprintln(&events, trace.Instant(e.At), e.Actor, e.Text)
			}
		}
		shown := strings.ReplaceAll(s.Positions[i].Value, " ", "")
		d, _ := time.ParseDuration(shown)
		want := strings.NewReplacer(
			"{v}", shown, "{ms}", fmt.Sprint(d.Milliseconds()), "{v+1}", fmt.Sprint(d+time.Millisecond), "{v+403}", fmt.Sprint(d+403*time.Millisecond),
		).Replace(evidence[library.ShortID(src.ID)])
		if want == "" || !regexp.MustCompile("(?m)^"+want).MatchString(events.String()) {
			t.Fatalf("the sentence says %s, but no event matches %q:\n%.2500s", shown, want, events.String())
		}
	}
}

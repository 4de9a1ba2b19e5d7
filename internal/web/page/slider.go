package page

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// SliderLesson is the lesson of the front page's slider. In it, A works for longer than its lease.
const SliderLesson = "redis/02-del-mis-delete"

// The slider sets the length of A's work.
const (
	leastWork, mostWork = 150 * time.Millisecond, 425 * time.Millisecond
	workStep            = 25 * time.Millisecond
	restingWork         = 400 * time.Millisecond
	sliderAxisMS        = 600
)

// sliderVariants are the sides of the slider's switch, the mistake first.
var sliderVariants = [2]string{"del", "compare-and-delete"}

// slider has a run for each position of the slider and of its switch; see js/slider.js.
type slider struct {
	Axis      float64    `json:"axis"`  // in milliseconds
	Start     int        `json:"start"` // the position at which the opening animation ends
	Positions []position `json:"positions"`
}

type position struct {
	Value string  `json:"value"`
	Runs  [2]shot `json:"runs"`
}

// shot is what the slider shows of one run.
type shot struct {
	Figure  figure       `json:"figure"`
	At      float64      `json:"at"`      // when A's release reaches Redis, in milliseconds
	Release scene.Chip   `json:"release"` // its label in the figure
	Verdict []scene.Chip `json:"verdict"`
}

// SliderData runs every position of the slider, and returns the content of the front page's
// element "data". It fails if the library lacks [SliderLesson].
func SliderData(ctx context.Context, lab catalog.Lab, lang i18n.Lang) (json.RawMessage, error) {
	s, err := newSlider(ctx, lab)
	encoded, encodeErr := json.Marshal(s)
	if err = cmp.Or(err, encodeErr); err != nil {
		return nil, err
	}
	return json.Marshal(map[string]any{"variants": []any{}, "route": []any{}, "lang": lang, "slider": json.RawMessage(pack(encoded))})
}

func newSlider(ctx context.Context, lab catalog.Lab) (*slider, error) {
	s := &slider{Axis: sliderAxisMS, Start: int((restingWork - leastWork) / workStep)}
	for work := leastWork; work <= mostWork; work += workStep {
		p := position{Value: i18n.Duration(work)}
		for i, variant := range sliderVariants {
			change := catalog.Change{Set: []string{"work=" + work.String()}}
			trial, err := lab.Try(ctx, catalog.Setup{Lesson: SliderLesson, Variant: variant, Change: change})
			if err == nil {
				p.Runs[i], err = shotOf(trial.Recording)
			}
			if err != nil {
				return nil, fmt.Errorf("the slider at %s, variant %s: %w", p.Value, variant, err)
			}
		}
		s.Positions = append(s.Positions, p)
	}
	return s, nil
}

// shotOf judges a run by A's release, which is the last request of A that Redis executes.
func shotOf(rec *catalog.Recording) (shot, error) {
	tr := rec.Trace
	run, err := scene.OfRecording(rec, timeline.New(tr).AsChanged())
	if err != nil {
		return shot{}, err
	}
	step := tr.Len()
	for step > 1 && (tr.Event(step).Kind != trace.KindExec || tr.Event(step).Peer != "A") {
		step--
	}
	s := shot{Figure: figureUpTo(run, sliderAxisMS), At: run.Steps[run.StepOf(step)].At}
	say := func(tone string, text i18n.Text) { s.Verdict = append(s.Verdict, scene.Chip{Tone: tone, Text: text}) }
	switch release := tr.Event(step); {
	case len(release.Violations) > 0:
		s.Release = scene.Chip{Tone: scene.ToneWrong, Text: i18n.Same("DEL")}
		say(scene.ToneWrong, i18n.New("✗ A deletes B's lock.", "✗ A 删掉了 B 的锁。"))
		if slices.Contains(tr.Broken(), "mutual-exclusion") {
			say(scene.ToneQuiet, i18n.New("C walks in while B is still at work.", "B 还在工作，C 就进来了。"))
		}
	case len(release.Changes) > 0:
		s.Release = scene.Chip{Tone: scene.ToneGood, Text: i18n.New("released", "已释放")}
		say(scene.ToneGood, i18n.New("✓ A releases in time.", "✓ A 按时释放了锁。"))
		say(scene.ToneQuiet, i18n.New("B gets the lock next, and C is refused.", "接着 B 拿到锁，C 被拒绝。"))
	default:
		s.Release = scene.Chip{Tone: scene.ToneGood, Text: i18n.New("refused", "被拒绝")}
		say(scene.ToneGood, i18n.New("✓ Redis refuses A's release: B keeps its lock.", "✓ A 的释放被拒绝，B 的锁还在。"))
		if o, found := timeline.FirstOverlap(tr); found {
			length := i18n.Duration(time.Duration(o.To - o.From))
			say(scene.ToneWrong, i18n.Sprintf("But %s and %s still work at once, for %s.", "但 %s 和 %s 仍然同时工作了 %s。", o.First, o.Second, length))
		}
	}
	return s, nil
}

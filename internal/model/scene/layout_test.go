package scene_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
)

// labelsAt returns the English labels of the open signs of a style.
func labelsAt(f *layout.Figure, style string, step int) (labels []string) {
	for _, s := range f.Signs {
		if s.Style == style && s.Step <= step && step < s.End {
			labels = append(labels, s.Forms[0].En)
		}
	}
	return labels
}

func TestLayout_leaseLabels(t *testing.T) {
	for ms, want := range map[float64][2][]string{
		50:  {{"A's lease, until 300 ms"}, nil},
		350: {{"B's lease, until 5.301 s"}, nil},
		410: {nil, {"B still counts on it, until 5.301 s"}},
	} {
		r, step := at(t, "redis/02-del-mis-delete", "del", ms)
		f := layout.Of(r)
		if lease, alarm := labelsAt(f, "lease", step), labelsAt(f, "alarm", step); !slices.Equal(lease, want[0]) || !slices.Equal(alarm, want[1]) {
			t.Errorf("at %v ms: got %q and %q, want %q", ms, lease, alarm, want)
		}
	}
}

func TestLayout_busyAndFolded(t *testing.T) {
	sweep.Only(t)
	for _, c := range []struct {
		id, variant  string
		busy, folded bool
	}{
		{"redis/02-del-mis-delete", "del", false, false},
		{"zookeeper/02-herd", "herd", true, false},
		{"zookeeper/02-herd", "herd-1000", false, true},
	} {
		r, _ := at(t, c.id, c.variant, 0)
		f := layout.Of(r)
		if folded := slices.Min(f.Gaps) < 1; f.Busy != c.busy || folded != c.folded {
			t.Errorf("%s: busy is %t, and folded is %t", c.variant, f.Busy, folded)
		}
		if instants := len(layout.ScaleOf(r).Times()); len(f.Gaps) != instants-1 {
			t.Errorf("%s: %d gaps between %d instants", c.variant, len(f.Gaps), instants)
		}
	}
}

// The terminal spaces its columns by the weights of the beats, and the other views by the gaps.
func TestLayout_gapsFollowTheBeats(t *testing.T) {
	r, _ := at(t, "redis/02-del-mis-delete", "del", 0)
	scale := layout.ScaleOf(r)
	times, gaps, beats := scale.Times(), scale.Gaps(), scale.Beats(0)
	var weights, spare []float64
	for i := 1; i < len(beats); i++ {
		from, to := slices.Index(times, beats[i-1].At), slices.Index(times, beats[i].At)
		units := 0.0
		for _, gap := range gaps[from:to] {
			units += gap - 1
		}
		weights, spare = append(weights, beats[i].Weight), append(spare, units)
	}
	ratio := slices.Max(spare) / slices.Max(weights)
	for i, weight := range weights {
		if d := spare[i] - weight*ratio; ratio == 0 || max(d, -d) > 0.15 {
			t.Errorf("beat %d has the weight %v, and %v spare units", i+1, weight, spare[i])
		}
	}
}

func TestLayout_currentMessages(t *testing.T) {
	r, _ := at(t, "zookeeper/02-herd", "herd", 0)
	f, most := layout.Of(r), 0
	for step, ages := range f.Current {
		most = max(most, len(ages))
		if slices.ContainsFunc(ages, func(age int) bool { return r.Steps[step-age].Flight == 0 || r.Steps[step-age].Peer == scene.None }) {
			t.Errorf("step %d highlights a step that sends nothing: %v", step, ages)
		}
	}
	if most < 9 {
		t.Errorf("at most %d messages are current together, but the release wakes 9 clients", most)
	}
}

func TestFirsts(t *testing.T) {
	r, _ := at(t, "redis/01-setnx-expire-crash", "setnx-expire", 0)
	var got []string
	for _, f := range layout.Firsts(r) {
		got = append(got, fmt.Sprintf("%s at %v", f.Kind, r.Steps[f.Step].At))
		if f.Kind == layout.KindCrash && f.Sentence.En != "A cross: A crashes." {
			t.Errorf("the crash is explained by %q", f.Sentence.En)
		}
	}
	if want := []string{"lock at 1", "gauge at 1", "ghost at 2", "crash at 2", "wait at 1000", "refusal at 1002"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

package whatif

import (
	"flag"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline/moment"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

var everywhere = flag.Bool("everywhere", false, "try the offers of every lesson and variant, at more steps")

func TestOffers_runAndStrike(t *testing.T) {
	for i, id := range sweep.Sample(scenarios.List()) {
		variants := must(scenarios.Load(id)).Variants
		for j, v := range variants {
			if !*everywhere && (i%2 == 1 || j != i/2%len(variants)) {
				continue
			}
			x := experiment(id, v.Name.Text)
			base := must(x.Run(t.Context())).Trace
			if base.Len() > 1000 {
				continue
			}
			checkOffers(t, x, base, base.Len()*(1+(i+j)%5)/7)
			if *everywhere {
				checkOffers(t, x, base, (7*i+3*j)%(base.Len()+1))
			}
		}
	}
}

func checkOffers(t *testing.T, x *Experiment, base *trace.Trace, step int) {
	for i, offer := range must(x.Offers(t.Context(), step)) {
		o := offer.Options[(i+step)%len(offer.Options)]
		where := fmt.Sprintf("%s %s, step %d, %q", x.settings.Scenario.ID, x.settings.Variant, step, o.Change)
		trial, err := must(Open(t.Context(), x.settings.Scenario, x.settings.Variant, o.Change)).plus().Try(t.Context(), &catalog.Recording{Trace: base})
		if err != nil {
			t.Errorf("%s: %v", where, err)
			continue
		}
		if trial.Step == 0 {
			t.Errorf("%s changes nothing", where)
		}
		if !strings.Contains(o.Text[i18n.English], o.Length) || !strings.Contains(o.Text[i18n.Chinese], o.Length) {
			t.Errorf("%s: %q lacks %q", where, o.Text, o.Length)
		}
		checkWords(t, o.Text, trial.Name, trial.Effect)
		if number, _, hasLength := strings.Cut(o.Length, " "); hasLength {
			for _, typed := range []string{number, o.Length} {
				if again := o.WithLength(typed); !again.Change.Equal(o.Change) || !maps.Equal(again.Text, o.Text) {
					t.Errorf("%s: typing %q gives %q, %q", where, typed, again.Text, again.Change)
				}
			}
		}
	}
}

func TestOffers_typedLength(t *testing.T) {
	x := safeRelease()
	step, _, _ := moment.Find(must(x.Run(t.Context())).Trace, "102ms")
	offers := must(x.Offers(t.Context(), step))
	for _, tt := range []struct{ offer, typed, want string }{
		{"pauses for 300 ms", " １.５ｓ ", "pause A at 102ms for 1.5s"},
		{"pauses for 300 ms", "1,500", "pause A at 102ms for 1.5s"},
		{"pauses for 300 ms", "250us", "pause A at 102ms for 0.25ms"},
		{"restarts empty", "2m", "restart redis at 120.103s from empty"},
		{"the TTL is 600 ms", "390", "ttl=390ms"},
		{"the TTL is 600 ms", "0", "too short"},
		{"the TTL is 600 ms", "-1s", "negative"},
		{"the TTL is 600 ms", "1s; crash A at 2ms", "bad duration"},
		{"is cut off", "10000h", "longer than 10,000 hours"},
	} {
		i := slices.IndexFunc(offers, func(o catalog.Offer) bool {
			return strings.Contains(o.Options[o.Default].Text[i18n.English], tt.offer)
		})
		got := offers[i].Options[offers[i].Default].WithLength(tt.typed)
		result := fmt.Sprint(got.Change)
		if got.Change.IsZero() {
			result = got.Note[i18n.English]
			checkWords(t, got.Note)
		}
		if !strings.Contains(result, tt.want) {
			t.Errorf("%s, typed %q: got %s, want %s", tt.offer, tt.typed, result, tt.want)
		}
	}
}

// menuAt returns the default options at a moment, one on each line.
func menuAt(t *testing.T, x *Experiment, at string) (menu string) {
	step, _, _ := moment.Find(must(x.Run(t.Context())).Trace, at)
	for _, offer := range must(x.Offers(t.Context(), step)) {
		o := offer.Options[offer.Default]
		menu += fmt.Sprintf("%s %s (%s) %v\n", offer.Subject[i18n.English], o.Text[i18n.English], o.Note[i18n.English], o.Change)
	}
	return menu
}

func TestOffers_fitTheMoment(t *testing.T) {
	sweep.Wide(t)
	for _, tt := range []struct {
		x               *Experiment
		at, want, never string
	}{
		{safeRelease(), "102ms", "A pauses for 300 ms (past the end of its lease) {[pause A at 102ms for 300ms] []}", "session"},
		{safeRelease(), "102ms", "B's SET is carried out, but the reply is lost", "C "},
		{safeRelease(), "302ms", "drop request of B SET#2", "saved data"},
		{safeRelease(), "302ms", "B pauses for 6 s (longer than a lease)", "clock 400 ms"},
		{safeRelease(), "2ms", "crash A at 3ms", "at 2ms"},
		{safeRelease(), "402ms#2", "crash A before release.lua", "C "},
		{safeRelease(), "1h", "the TTL is 600 ms instead of 300 ms", "crash"},
		{safeRelease("crash A at 50ms"), "102ms", "[crash A at 50ms drop request of B SET]", "A pauses"},
		{safeRelease("drop request of B SET"), "100ms", "A pauses", "B's SET"},
		{safeRelease("kill redis at 110ms; restart redis at 120ms from empty"), "102ms", "redis sets its clock", "restarts empty"},
		{safeRelease("ttl=1s"), "", "{[] [ttl=2s]}", "ttl=1s ttl"},
	} {
		if menu := menuAt(t, tt.x, tt.at); !strings.Contains(menu, tt.want) || strings.Contains(menu, tt.never) {
			t.Errorf("at %q, want %q and no %q:\n%s", tt.at, tt.want, tt.never, menu)
		}
	}
}

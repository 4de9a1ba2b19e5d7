package whatif

import (
	"testing"

	"github.com/lockstep-sim/lockstep/sim/script"
)

func TestPlans_memberNumber(t *testing.T) {
	sc := must(script.Parse("jobs.scn", []byte("param work=1s\nclient W[2]: do $work on=job:$i")))
	v := sc.Variant(sc.Variants[0].Name.Text)
	if got, want := Plans(sc, v.Name.Text, sc.ParamsOf(v))["W2"], "do 1s on=job:2"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

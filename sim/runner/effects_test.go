package runner

import (
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/sim/script"
)

func TestEffects_fitTheSyntax(t *testing.T) {
	kinds := map[string]bool{}
	for _, form := range script.Faults() {
		kinds[form.Name] = true
		e, has := effects[form.Name], func(slot string) bool { return strings.Contains(form.Args, slot) }
		complete := e.message != nil
		if !has("COMMAND") {
			onClient, onNode := has("CLIENT") || has("ACTOR"), has("NODE") || has("ACTOR")
			complete = e.cuts == has("GROUP") && (!onClient || e.client != nil) && (!onNode || e.node != nil)
		}
		if !complete {
			t.Errorf("effects lacks the meaning of %q", form.Name+" "+form.Args)
		}
	}
	for kind := range effects {
		if !kinds[kind] {
			t.Errorf("the language has no fault %q", kind)
		}
	}
}

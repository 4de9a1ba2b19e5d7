package cli

import (
	"strings"
	"testing"
)

func TestVariantFlag_opensAPhase(t *testing.T) {
	for args, want := range map[string]string{
		"redis/02 --variant move": "move", "redis/02 --variant mend": "mend", "redis/02 --variant rematch": "rematch",
		"redis/02 --variant remember": "remember", "redis/15 --variant rematch": "move",
	} {
		if s, out := onTerminal(t, nil, strings.Fields("play "+args)...); s.opts.Variant != want {
			t.Errorf("%s opens %q: %+v", args, s.opts.Variant, out)
		}
	}
}

func TestFindDuelRun(t *testing.T) {
	s, err := findDuelRun("redis/02", &momentFlags{variant: "move@1", faults: []string{"crash B at 400ms"}})
	if err != nil || s.setup.Variant != "move@1" || len(s.setup.Change.If) != 1 {
		t.Errorf("got %+v, %v", s, err)
	}
	for _, m := range []momentFlags{{variant: "move@99"}, {variant: "move@1", faults: []string{"nonsense"}}} {
		if _, err := findDuelRun("redis/02", &m); err == nil {
			t.Errorf("%+v is accepted", m)
		}
	}
}

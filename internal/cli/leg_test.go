package cli

import (
	"strings"
	"testing"
)

func TestVariantFlag_opensALeg(t *testing.T) {
	for args, want := range map[string]string{
		"redis/02 --variant move": "move", "redis/02 --variant mend": "mend", "redis/02 --variant rematch": "rematch",
		"redis/02 --variant remember": "remember", "redis/15 --variant rematch": "move",
	} {
		if s, out := onTerminal(t, nil, strings.Fields("play "+args)...); s.opts.Variant != want {
			t.Errorf("%s opens %q: %+v", args, s.opts.Variant, out)
		}
	}
}

func TestVariantFlag_writesALeg(t *testing.T) {
	for args, want := range map[string]string{
		"play redis/02 --variant mend --plain":                "## Mend it",
		"export redis/02 --variant move -o -":                 "<!doctype html>",
		"export redis/02 --variant rematch --format svg -o -": "<svg",
		"export redis/02 --variant mend --format svg -o -":    "has no run to draw",
		"play redis/02 --variant move --at 1s --plain":        "need a variant",
		"play redis/10 --variant move --plain":                "has no variant",
		"play 3 --variant nonsense":                           "move, mend",
		"play 3 --variant nonsense --plain":                   "move, mend",
		"play 12 --variant move --plain":                      "The attack fails (A pauses, crashes).",
		"play 9 --variant move --plain":                       "The attack succeeds with 8 woken (waiters: 8).",
	} {
		if out := lockstep(strings.Fields(args)...); !strings.Contains(out.stdout+out.stderr, want) {
			t.Errorf("%s lacks %q: %.200s%s", args, want, out.stdout, out.stderr)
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

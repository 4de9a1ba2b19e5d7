package cli

import (
	"fmt"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/lessons/engine/course/duel"
	"github.com/lockstep-sim/lockstep/scenarios"
)

func TestVariantFlag_opensAPhase(t *testing.T) {
	for args, want := range map[string]string{
		"redis/02 --variant move": "move", "redis/02 --variant mend": "mend", "consul/04 --variant rematch": "rematch",
		"redis/02 --variant remember": "remember", "redis/15 --variant rematch": "move",
		"redis/02 --variant rematch": "mend", "redis/02 --variant race": "move", "redis/02 --variant script": "move",
		"fencing/01 --variant write": "move", "why/01 --variant move": "move", "why/01 --variant local-mutex": "local-mutex",
	} {
		if s, out := onTerminal(t, nil, strings.Fields("play "+args)...); s.opts.Variant != want {
			t.Errorf("%s opens %q: %+v", args, s.opts.Variant, out)
		}
	}
}

var puzzleLessons = []string{"why/01", "redis/01", "redis/02", "fencing/01", "etcd/05", "why/03"}

func TestPlain_printsTheShortestWin(t *testing.T) {
	for _, name := range puzzleLessons {
		sc, err := scenarios.Load(name)
		if err != nil {
			t.Fatal(err)
		}
		p, err := duel.Puzzle(sc.ID)
		if err != nil {
			t.Fatal(err)
		}
		var moves strings.Builder
		for i, told := range p.Tell(0, p.ShortestWin(0)) {
			fmt.Fprintf(&moves, "%d. %s\n", i+1, told.En)
		}
		for _, flags := range []string{"", " --variant move"} {
			wantParts(t, commandLine("play --plain "+name+flags), 0, p.Goal.En, moves.String(), p.Boards[0].Verdict.En)
		}
		wantParts(t, commandLine("play --plain --variant remember "+name), 0, p.LeftOut.En)
	}
}

func TestExport_drawsAPuzzlesRuns(t *testing.T) {
	for _, name := range puzzleLessons {
		seen := map[string]bool{}
		for _, flags := range []string{"", " --variant move", " --variant rematch"} {
			got := commandLine("export -o - --format svg " + name + flags)
			wantParts(t, got, 0, "<svg")
			if seen[got.stdout] {
				t.Errorf("%s%s repeats another picture", name, flags)
			}
			seen[got.stdout] = true
		}
	}
	wantParts(t, commandLine("export -o - --format text redis/02 --variant race"), 0, "plain DEL") // a retired round
	if got := commandLine("export -o - --format text redis/02 --variant move"); strings.Contains(got.stdout, " C ") {
		t.Errorf("want the puzzle's win, which has two clients:\n%s", got.stdout)
	}
}

func TestFindDuelRun(t *testing.T) {
	s, err := findDuelRun("redis/02", &MomentFlags{Variant: "move@1", Faults: []string{"crash B at 400ms"}})
	if err != nil || s.Setup.Variant != "move@1" || len(s.Setup.Change.If) != 1 {
		t.Errorf("got %+v, %v", s, err)
	}
	for _, m := range []MomentFlags{{Variant: "move@99"}, {Variant: "move@1", Faults: []string{"nonsense"}}} {
		if _, err := findDuelRun("redis/02", &m); err == nil {
			t.Errorf("%+v is accepted", m)
		}
	}
}

func TestPlay_roundsRunAsText(t *testing.T) {
	wantParts(t, commandLine("play redis/02 --plain --variant win-aatba@0 --at 40.401s"), 0, "DEL lock:order:1")
	wantParts(t, commandLine("play redis/02 --plain --variant move@7 --set ttl=250ms"), 0, "PX 250")
}

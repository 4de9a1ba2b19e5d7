package tui

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

var update = flag.Bool("update", false, "rewrite the golden screens in testdata")

// screens lists the situations that are recorded at every size and in both languages.
var screens = []struct {
	name   string
	lesson string
	keys   []string
}{
	{"list", "", nil},
	{"beginning", tracetest.MisDeleteID, nil},
	{"flying", tracetest.MisDeleteID, []string{"2", "l"}},
	{"violated", tracetest.MisDeleteID, []string{"2", "2", "l"}},
	{"fixed", tracetest.MisDeleteID, []string{"2", "2", "l", "v"}},
	{"end", tracetest.MisDeleteID, []string{"G"}},
	{"summary", tracetest.MisDeleteID, []string{"G", "l"}},
	{"invariants", tracetest.MisDeleteID, []string{"G", "tab", "tab", "tab", "z"}},
	{"code", tracetest.MisDeleteID, []string{"2", "1", "l", "shift+tab", "shift+tab"}},
	{"text", tracetest.MisDeleteID, []string{"t"}},
	{"help", tracetest.MisDeleteID, []string{"?"}},
	{"guide", "", []string{"W", "down"}},
	{"glossary", tracetest.MisDeleteID, []string{"K"}},
	{"search", tracetest.MisDeleteID, []string{"/", "d", "e", "l"}},
	{"pause", "redis/15-long-pause", []string{"8", "l"}},
	{"crowd", "why/02-granularity", []string{"9", "0", "l"}},
	{"counters", "why/02-granularity", []string{"9", "0", "l", "shift+tab"}},
	{"error", "redis/09-failover", nil},
}

func TestView_golden(t *testing.T) {
	for _, size := range [][2]int{{40, 12}, {80, 24}, {120, 40}} {
		for _, lang := range []Lang{English, Chinese} {
			for _, s := range screens {
				name := fmt.Sprintf("%s-%dx%d-%s", s.name, size[0], size[1], lang)
				t.Run(name, func(t *testing.T) {
					a := start(t, size[0], size[1], Options{Lang: lang, Lesson: s.lesson})
					screentest.Press(a, s.keys...)
					compare(t, name, screentest.Seen(a))
				})
			}
		}
	}
}

func TestView_goldenASCII(t *testing.T) {
	for _, s := range []string{"violated", "pause", "help"} {
		for _, screen := range screens {
			if screen.name == s {
				t.Run(s, func(t *testing.T) {
					a := start(t, 80, 24, Options{ASCII: true, Lesson: screen.lesson})
					screentest.Press(a, screen.keys...)
					compare(t, s+"-ascii", screentest.Seen(a))
				})
			}
		}
	}
}

func compare(t *testing.T, name, got string) {
	t.Helper()
	path := filepath.Join("testdata", name+".golden")
	if *update {
		if err := os.WriteFile(path, []byte(got+"\n"), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatalf("%v (record it with -update)", err)
	}
	if got+"\n" != string(want) {
		t.Errorf("the screen has changed; if it should have, run go test -update\ngot:\n%s\nwant:\n%s", got, want)
	}
}

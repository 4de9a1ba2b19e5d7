package cli

import (
	"fmt"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/golden"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

// No test, nor any process that a test starts, may touch the user's progress.
func init() { progressFile = func() (string, error) { return "", nil } }

func TestPlay_progress(t *testing.T) {
	defer func(old func() (string, error)) { progressFile = old }(progressFile)
	progressFile = func() (string, error) { return "kept.json", nil }
	for args, want := range map[string]string{
		"": "kept.json true", "play redis/02 --lang zh": "kept.json false", "--fresh": " false", "play redis/02 --fresh": " false",
	} {
		s, _ := onTerminal(t, nil, strings.Fields(args)...)
		if got := fmt.Sprint(s.opts.ProgressFile, " ", s.opts.LangIsDefault); s.times != 1 || got != want {
			t.Errorf("%q: got %q, want %q", args, got, want)
		}
	}
}

func TestPlay_moment(t *testing.T) {
	want := catalog.Change{If: []string{"partition A,B redis from 1s to 2s", "crash C at 1s"}, Set: []string{"ttl=1s"}}
	s, out := onTerminal(t, nil, "play", "redis/02", "--at", "a-releases", "--if", want.If[0], "--if", want.If[1], "--set", "ttl=1s")
	if s.opts.At != "403ms" || s.opts.Changes == nil || !s.opts.Changes.Equal(want) {
		t.Errorf("options %+v, output %+v", s.opts, out)
	}
}

func TestMomentFlags_mistakes(t *testing.T) {
	for flag, want := range map[string]string{"--at=102": "nor a mark: a-granted", "--if=crash Z at 1s": "Z", "--if=paus A": "pause", "--set=wrok=1s": "work"} {
		for _, command := range []string{"play", "run"} {
			if s, got := onTerminal(t, nil, command, "redis/02", flag); s.times > 0 || got.status != statusUsage || !strings.Contains(got.stderr, want) {
				t.Errorf("%s %s: %+v", command, flag, got)
			}
		}
	}
}

func TestRun_briefChangedAndCut(t *testing.T) {
	text := lockstep("run", "redis/02", "--brief").stdout + "\n"
	text += lockstep("run", "redis/02", "--variant", "compare-and-delete", "--if", "pause A at 102ms for 300ms", "--at", "303ms", "--brief").stdout
	golden.Check(t, "testdata/run-brief.txt", text)
}

func TestRun_addedFault(t *testing.T) {
	got := lockstep("run", "redis/02", "--variant", "compare-and-delete", "--lang", "en", "--if", "pause A at 102ms for 300ms", "--if", "crash B at 1h")
	if got.status != statusDiffers || !strings.Contains(got.stderr, "never reaches 1h") ||
		!strings.HasSuffix(got.stdout, "Broken invariants: mutual-exclusion\n") || strings.Contains(got.stdout, "[b-granted") {
		t.Errorf("%+v", got)
	}
}

func TestRun_measureOfOneVariant(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "one.scn", "param kind=redis/plain-delete\nclient A: acquire; release\nmeasure deleted = A.release.reply\n")
	if got := lockstep("run", "one.scn"); !strings.HasSuffix(got.stdout, "deleted\ndefault  1\n") { // PUBLISH answers 0
		t.Errorf("%+v", got)
	}
}

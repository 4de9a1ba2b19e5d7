package cli

import (
	"encoding/json"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/sim/trace"

	"github.com/lockstep-sim/lockstep/scenarios"
)

func TestChangedParametersMakeExpectationsNotApplicable(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "mine.scn", mine)
	got := lockstep("run", "mine.scn", "--set", "work=100ms")
	if got.status != statusOK || got.stderr != "" {
		t.Errorf("status %d, stderr %q", got.status, got.stderr)
	}
	for _, want := range []string{
		"Changed parameters: work\n",
		"  line 9, not applicable to the changed parameters: A.release = not-held; got: ok\n",
		"the others do not apply to the changed parameters.\n",
	} {
		if !strings.Contains(got.stdout, want) {
			t.Errorf("no %q in\n%s", want, got.stdout)
		}
	}
	doc := decodeRun(t, lockstep("run", "mine.scn", "--set", "work=100ms", "--format", "json").stdout)
	for _, e := range doc.Variants[1].Expects {
		if applies := e.Line == 6; e.OK != applies || e.Applies != applies {
			t.Errorf("expectation %+v", e)
		}
	}
	if same := lockstep("run", "mine.scn", "--set", "work=400ms"); same != lockstep("run", "mine.scn") {
		t.Error("setting a parameter to the value that it has changes something")
	}
}

// The JSON as docs/reference/formats.md describes it.
type runDoc struct {
	Version  int    `json:"version"`
	Scenario string `json:"scenario"`
	Variants []struct {
		Name    string `json:"name"`
		OK      bool   `json:"ok"`
		Expects []struct {
			Line    int    `json:"line"`
			Text    string `json:"text"`
			OK      bool   `json:"ok"`
			Applies bool   `json:"applies"`
			Got     string `json:"got"`
		} `json:"expects"`
		Violations []struct {
			Invariant string     `json:"invariant"`
			Step      int        `json:"step"`
			At        int64      `json:"at_ns"`
			Reason    string     `json:"reason"`
			Fact      trace.Fact `json:"fact"`
		} `json:"violations"`
		Measures []struct {
			Name  string `json:"name"`
			Value string `json:"value"`
		} `json:"measures"`
		Steps []struct {
			Step    int           `json:"step"`
			At      int64         `json:"at_ns"`
			Actor   string        `json:"actor"`
			Kind    string        `json:"kind"`
			Text    string        `json:"text"`
			Source  string        `json:"source"`
			Fact    trace.Fact    `json:"fact"`
			Action  trace.Action  `json:"action"`
			Command trace.Command `json:"command"`
		} `json:"steps"`
	} `json:"variants"`
}

func decodeRun(t *testing.T, text string) runDoc {
	t.Helper()
	var doc runDoc
	decode(t, text, &doc)
	return doc
}

// decode reads exactly one JSON value without unknown fields and nulls.
func decode(t *testing.T, text string, into any) {
	t.Helper()
	dec := json.NewDecoder(strings.NewReader(text))
	dec.DisallowUnknownFields()
	if err := dec.Decode(into); err != nil {
		t.Fatalf("%v in\n%s", err, text)
	}
	if _, err := dec.Token(); err != io.EOF {
		t.Errorf("something follows the JSON: %v", err)
	}
	if strings.Contains(text, "null") {
		t.Error("a field is null")
	}
}

var sourceForm = regexp.MustCompile(`^impl/[a-z0-9_/-]+\.(go|lua):[1-9][0-9]*$`)

func TestRunJSON(t *testing.T) {
	for _, id := range sweep.Sample(scenarios.List()) {
		t.Run(id, func(t *testing.T) {
			t.Parallel()
			got := lockstep("run", id, "--format", "json")
			if got.status != statusOK || got.stderr != "" {
				t.Errorf("%s: status %d, stderr %q", id, got.status, got.stderr)
			}
			doc := decodeRun(t, got.stdout)
			if doc.Version != 1 || doc.Scenario != id || len(doc.Variants) == 0 {
				t.Errorf("version %d, scenario %q, %d variants", doc.Version, doc.Scenario, len(doc.Variants))
			}
			for _, v := range doc.Variants {
				if !v.OK || len(v.Expects) == 0 {
					t.Errorf("%s, %s: ok %v, %d expectations", id, v.Name, v.OK, len(v.Expects))
				}
				for i, s := range v.Steps {
					if s.Step != i+1 || s.Kind == "" || s.Source != "" && !sourceForm.MatchString(s.Source) {
						t.Errorf("%s, %s: step %+v", id, v.Name, s)
					}
				}
				for _, b := range v.Violations {
					if s := v.Steps[b.Step-1]; s.At != b.At || b.Reason == "" {
						t.Errorf("%s, %s: violation %+v at step %+v", id, v.Name, b, s)
					}
				}
			}
		})
	}
}

func TestRunJSONTellsAnswers(t *testing.T) {
	doc := decodeRun(t, lockstep("run", "redis/02", "--variant", "del", "--format", "json").stdout)
	var texts []string
	for _, s := range doc.Variants[0].Steps {
		texts = append(texts, s.Kind+" "+s.Text)
	}
	for _, want := range []string{
		"send SET lock:order:1 A#1 NX PX 300",
		"exec SET lock:order:1 A#1 NX PX 300 = OK",
		"exec DEL lock:order:1 = 1",
		"return release: not-held (lock not held)",
	} {
		if !slices.Contains(texts, want) {
			t.Errorf("no step %q", want)
		}
	}
}

func TestBadFiles(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "mistakes.scn", strings.NewReplacer("store redis", "stroe redis", "A: acquire", "A: acqire").Replace(mine))
	write(t, "one.scn", strings.Replace(mine, "work $work", "work $wrok", 1))
	write(t, "unreached.scn", mine+"fault crash A before EXPIRE\n")
	write(t, "forever.scn", forever)
	write(t, "late.scn", forever+"until 9000h\n")
	write(t, "binary.scn", "\x7fELF\x02\x01\x00")
	write(t, "large.scn", strings.Repeat("# far too much of it\n", 2<<20/21))
	for _, tt := range []struct {
		file  string
		lines []string
	}{
		{"mistakes.scn", []string{
			"lockstep: mistakes.scn: 2 mistakes",
			`mistakes.scn:2:1: unknown directive "stroe": did you mean "store"?`,
			`mistakes.scn:7:11: unknown verb "acqire": did you mean "acquire"?`,
		}},
		{"one.scn", []string{`lockstep: one.scn:7:25: unknown parameter "wrok": did you mean "work"?`}},
		{"unreached.scn", []string{"lockstep: unreached.scn:11:22: variant del never reaches this place: A does not send EXPIRE; it sends SET, DEL, PUBLISH"}},
		{"forever.scn", []string{`lockstep: forever.scn:5:9 (a): the run is longer than 24h0m0s of virtual time, and goes on at 24h0m0.001s`}},
		{"late.scn", []string{"lockstep: late.scn:8:7: until: 9000h is too late: a run lasts 24h at most"}},
		{"binary.scn", []string{"lockstep: binary.scn:1:1: not a text file"}},
		{"large.scn", []string{"lockstep: large.scn:1:1: larger than 1 MiB: not a scenario"}},
	} {
		for _, command := range []string{"run", "play --plain"} {
			got := lockstep(append(strings.Fields(command), tt.file)...)
			lines := strings.Split(strings.TrimSuffix(got.stderr, "\n"), "\n")
			same := slices.EqualFunc(lines, tt.lines, strings.HasPrefix)
			if got.status != statusUsage || got.stdout != "" || !same {
				t.Errorf("%s %s: status %d, stdout %q, stderr\n%s", command, tt.file, got.status, got.stdout, got.stderr)
			}
		}
	}
}

func TestRun_briefShowsTimeout(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "a.scn", "client A: acquire; work 8s; release\nclient B: at 100ms acquire timeout=5s; release\n")
	wantParts(t, commandLine("run a.scn --brief"), statusOK, "B: acquire: not-acquired", "deadline exceeded")
}

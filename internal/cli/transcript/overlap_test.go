package transcript_test

import (
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/cli/transcript"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// lineWith runs a scenario and returns the first line of its transcript that has a prefix.
func lineWith(t *testing.T, scenario string, lang i18n.Lang, prefix string) string {
	t.Helper()
	sc, err := script.Parse("test.scn", []byte(scenario))
	if err != nil {
		t.Fatal(err)
	}
	r, err := runner.Settings{Scenario: sc}.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	if err := transcript.Write(&out, r, transcript.Options{Lang: lang}); err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(out.String()) {
		if strings.HasPrefix(line, prefix) {
			return strings.TrimSpace(line)
		}
	}
	return ""
}

func TestWrite_overlappingWork(t *testing.T) {
	const (
		late = "client A: acquire lease=3s; work 4s; release\nclient B: at 3500ms acquire; work 2s; release\n"
		hint = `. "check one-at-work" makes that a violation.`
	)
	for name, tt := range map[string]struct{ scenario, want string }{
		"lease ends":  {late, "Notice: A and B work at once from 3.502s to 4.002s" + hint},
		"crash":       {late + "fault crash A at 3600ms", "Notice: A and B work at once from 3.502s to 3.6s" + hint},
		"refused":     {"client A: do 2s\nclient B: at 1s try or-continue; work 5s", "Notice: A and B work at once from 1.002s to 2.002s" + hint},
		"checked":     {late + "check one-at-work", ""},
		"until-lost":  {strings.Replace(late, "4s", "4s until-lost", 1), ""},
		"other locks": {"lock a b\nclient A: do 1s\nclient B: do 1s on=b", ""},
		"readers":     {"param kind=redis/read-write\nclient R[2]: acquire read; work 1s; release", ""},
		"released":    {"client A: do 1s; work 5s\nclient B: at 2s do 1s", ""},
	} {
		if got := lineWith(t, tt.scenario, i18n.English, "Notice"); got != tt.want {
			t.Errorf("%s: got %q, want %q", name, got, tt.want)
		}
	}
	if got := lineWith(t, late, i18n.Chinese, "注意"); !strings.Contains(got, "A 和 B 从 3.502s 到 4.002s 同时在工作") {
		t.Errorf("in Chinese: %q", got)
	}
}

func TestWrite_waiterBesideAVerdict(t *testing.T) {
	const scenario = "until 5s\nvariant v expect no-violation\nclient A: acquire\nclient B: at 1s acquire\nexpect A.acquire = ok"
	const want = "The run ends at 5s. Not finished: B (acquire)"
	if got := lineWith(t, scenario, i18n.English, "The run ends"); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

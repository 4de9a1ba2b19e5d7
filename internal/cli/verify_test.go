package cli

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-sim/lockstep/internal/dev/compat"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/internal/extras/incidents"
	"github.com/lockstep-sim/lockstep/scenarios"
)

func TestVerifyReplaysTheEmbeddedScenarios(t *testing.T) {
	sweep.Wide(t)
	t.Parallel()
	got := lockstep("verify")
	if got.status != statusOK || got.stderr != "" {
		t.Errorf("status %d, stderr %q", got.status, got.stderr)
	}
	lines := strings.Split(strings.TrimSuffix(got.stdout, "\n"), "\n")
	ids := slices.Concat(scenarios.List(), incidents.IDs())
	if len(lines) != len(ids)+2 { // the last scenario is skipped, and says why
		t.Fatalf("%d lines for %d scenarios", len(lines), len(ids))
	}
	for i, id := range ids[:len(ids)-1] {
		if want := "ok       " + id; lines[i] != want {
			t.Errorf("line %q, want %q", lines[i], want)
		}
	}
	if last := lines[len(ids)+1]; !strings.HasPrefix(last, fmt.Sprintf("%d scenarios (1 skipped), ", len(ids))) || !strings.HasSuffix(last, " variants: ok") {
		t.Errorf("last line %q", last)
	}
}

func TestUpdateRecordsAndFormats(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "mine.scn", strings.Replace(quiet, "lock k", "lock   k", 1))
	want := output{stdout: "updated  mine.scn\n1 scenario, 2 variants: ok\n"}
	if got := lockstep("verify", "--update", "mine.scn"); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
	recorded := read(t, "mine.scn")
	if !strings.HasPrefix(recorded, quiet) || strings.Count(recorded, "\ntrace ") != 2 {
		t.Errorf("recorded:\n%s", recorded)
	}
	want.stdout = "ok       mine.scn\n1 scenario, 2 variants: ok\n"
	for _, args := range [][]string{{"verify", "--update", "mine.scn"}, {"verify", "mine.scn"}} {
		if got := lockstep(args...); got != want || read(t, "mine.scn") != recorded {
			t.Errorf("%q after the update: %+v", args, got)
		}
	}
}

func TestStrayMark_isANoticeInEveryCommand(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "a.scn", mine+"mark moved at 1ms on redis GET when variant=del\ntell moved when variant=del: A looks.\n")
	const want = `: remove this mark, whose step never occurs: variant del has no step with "GET" of redis at 1ms`
	for _, command := range []string{"verify", "run", "play --plain", "export -o a.html", "verify --update", "verify"} {
		got := lockstep(append(strings.Fields(command), "a.scn")...)
		if got.status != statusOK || !strings.Contains(got.stderr+got.stdout, want) || strings.Contains(got.stdout, "to record it again") {
			t.Errorf("%s: %+v", command, got)
		}
	}
	write(t, "plan.txt", "10 min a.scn\n")
	if got := lockstep("training", "plan.txt"); got.status != statusOK || !strings.Contains(got.stderr, want) {
		t.Errorf("training: %+v", got)
	}
}

func TestVerify_firstDifference(t *testing.T) {
	t.Chdir(t.TempDir())
	const turns = "variant v expect no-violation\nvariant w expect no-violation\nclient A: acquire; work 1s; release\n" +
		"client B: at 2s try; work 1s; release\nclient C: at 4s try; release\n"
	for _, tt := range []struct{ old, now, difference, at, more, condition string }{
		{"acquire; work 1s", "acquire; work 9s", "B.try = ok as recorded, got not-acquired", "2.002s", "11 more failures", ""},
		{"at 2s", "at 5s", "A, B, C as recorded, got A, C, B", "4.002s", "1 more failure", ""},
		{"4s try; release", "4s work 1ms", "C.try = ok as recorded, got none", "4.001s", "5 more failures", ""},
		{"acquire; work 1s; release", "acquire; work 9s; release\nexpect C.try = ok", "B.try = ok", "2.002s",
			"13 more failures", ", once the expectation in line 4 holds"},
	} {
		write(t, "a.scn", turns)
		wantParts(t, commandLine("verify --update a.scn"), statusOK, "updated")
		write(t, "a.scn", strings.Replace(read(t, "a.scn"), tt.old, tt.now, 1))
		got := lockstep("verify", "a.scn")
		command := "play a.scn --variant v --at " + tt.at
		end := "         to see it: lockstep " + command + "\n         and " + tt.more +
			"\n         to record it again" + tt.condition +
			": lockstep verify --update a.scn\n1 scenario, 2 variants: 2 variants failed\n"
		lines := strings.SplitN(got.stdout, "\n", 3)
		if got.status != statusDiffers || !strings.Contains(lines[1], tt.difference) || lines[2] != end {
			t.Errorf("%s: %+v", tt.now, got)
		}
		if got := lockstep(strings.Fields(command + " --plain")...); !strings.Contains(got.stdout, tt.at) {
			t.Errorf("%s: %+v", command, got)
		}
	}
}

func TestVerify_noticesOfRun(t *testing.T) {
	t.Chdir(t.TempDir())
	const (
		overlap = "param ttl=3s renew=off\nclient A: acquire; work 10s\nclient B: at 4s acquire; work 5s"
		writer  = "resource n=0\nclient A: acquire; write n=1; release\nparam "
	)
	for text, want := range map[string]string{
		overlap:                              "A and B work at once from 4.002s to 9.002s",
		writer + "resource=fenced":           "need fencing=on",
		writer + "resource=check-then-write": "need fencing=on",
		writer + "resource=fenced kind=redis/redlock nodes=3": "A's lock gives none",
		writer + "resource=fenced fencing=on":                 "",
		writer + "resource=log fencing=on":                    "",
		writer + "resource=fenced kind=etcd":                  "",
		writer + "resource=plain":                             "",
	} {
		write(t, "a.scn", "variant v expect no-violation\n"+text)
		for _, command := range []string{"run", "verify", "verify --update"} {
			got := lockstep(strings.Fields(command + " a.scn")...)
			noticed := strings.Contains(strings.ToLower(got.stdout), "notice: ")
			if got.status != statusOK || noticed != (want != "") || !strings.Contains(got.stdout, want) {
				t.Errorf("%s on %q: got %+v, want %q", command, text, got, want)
			}
		}
	}
}

func TestVerify_savedStory(t *testing.T) {
	for _, release := range []string{"01572ea9", "4ddd3021", "74c40cf2", "304b3678"} {
		folder := compat.Copy(t, release+"/driver")
		wantParts(t, lockstep("verify", folder), statusUsage, "the breaktest test that saved it replays it")
		if got := lockstep("verify", folder+"/story.scn"); got.status != statusUsage {
			t.Errorf("a story that is named must not pass unchecked: %+v", got)
		}
	}
}

func TestVerify_skipsEveryFile(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "own.scn", "param kind=own\nclient A: try\n")
	wantParts(t, commandLine("verify ."), statusUsage, "nothing was checked")
}

func TestVerify_skipsEveryFileOnServer(t *testing.T) {
	url := realserver.Postgres(t).DSN()
	t.Chdir(t.TempDir())
	write(t, "quiet.scn", quiet)
	wantParts(t, commandLine("verify . --database "+url), statusUsage, "nothing was checked")
}

func TestVerify_namedIncidentNeedsServer(t *testing.T) {
	ids := incidents.IDs()
	wantParts(t, lockstep("verify", ids[0], ids[len(ids)-1]), statusUsage, "--database")
}

func TestSolvingProgress_inAPipe(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var log strings.Builder
		progress := (&App{ErrOut: &log}).solver().Progress
		for positions := range 12 {
			progress("bug", positions)
			time.Sleep(time.Second)
		}
		if got := log.String(); strings.Count(got, "\n") != 2 || !strings.Contains(got, "bug, 10 positions so far") {
			t.Errorf("got %q", got)
		}
	})
}

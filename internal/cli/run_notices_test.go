package cli

import (
	"testing"
)

func TestNoteParams_onceOnStandardError(t *testing.T) {
	t.Chdir(t.TempDir())
	const file = "store etcd\nvariant a expect no-violation\nvariant b expect no-violation\nclient A: try; release\nexpect A.try = ok\n"
	for _, args := range [][]string{{"run", "x.scn"}, {"run", "x.scn", "--format=json"}, {"play", "x.scn", "--plain"}, {"verify", "x.scn"}} {
		write(t, "x.scn", file)
		want := output{
			stdout: lockstep(args...).stdout,
			stderr: "lockstep: notice: x.scn:6:7: lag=1s is ignored by etcd: it counts only for redis, and with takeover for postgres\n",
		}
		write(t, "x.scn", file+"param lag=1s\n")
		if got := lockstep(args...); got != want {
			t.Errorf("%v: got %+v, want %+v", args, got, want)
		}
	}
}

func TestSet_builtInParameterWithoutParamLine(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "x.scn", "store consul\nclient A: acquire; release\n")
	wantParts(t, commandLine("run x.scn --set lock-delay=45s"), statusOK, "lock-delay 45s")
	wantParts(t, commandLine("play x.scn --plain --set lock-delay=45s"), statusOK, "lock-delay 45s")
	wantParts(t, commandLine("run x.scn --set replicas=1"), statusOK, "replicas=1 is ignored by consul")
}

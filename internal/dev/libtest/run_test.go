package libtest

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/testenv"
)

// The documented command must start the driver that the tests search, from any folder.
func TestRun_sameCommandAsTests(t *testing.T) {
	for _, e := range Examples {
		t.Run(e.Name, func(t *testing.T) {
			flags := "--store " + e.Store
			if e.Key != "" {
				flags += " --key " + e.Key
			}
			want := "break " + flags + " --runs 5 -- " + strings.Join(Command(t, e.Name), " ") + "\n"
			Need(t, "bash")
			run := exec.CommandContext(t.Context(), filepath.Join(testenv.Root, "examples", "run"), e.Name, "--runs", "5")
			run.Dir, run.Env = t.TempDir(), append(run.Environ(), "LOCKSTEP=echo")
			if got, err := run.Output(); err != nil || string(got) != want {
				t.Errorf("got %q and the error %v, want %q", got, err, want)
			}
		})
	}
}

// Package realserver starts the real servers that tests run against beside the
// embedded ones: one process for a test, on a free loopback port, with its data
// in a temporary folder, killed and waited for when the test ends. A program
// that is no test, such as scripts/peers, gets its servers through [Start].
//
// These tests are skipped unless LOCKSTEP_REAL is set. With LOCKSTEP_REAL=1 a test whose
// server is not installed is skipped too; with LOCKSTEP_REAL=require it fails.
package realserver

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/testenv"
)

const (
	variable = "LOCKSTEP_REAL"
	required = "require"
)

// find returns the path of the first of the given programs that exists: a bare
// name is looked for on PATH, anything else is a path. Without one it skips the
// test or fails it.
func find(o Owner, server string, programs ...string) string {
	o.Helper()
	if t, ok := o.(testing.TB); ok {
		Slow(t)
	}
	for _, p := range programs {
		if path, err := exec.LookPath(p); err == nil {
			return path
		}
	}
	missing(o, server, "none of "+strings.Join(programs, ", ")+" is installed")
	return ""
}

// missing ends an owner that cannot have its server.
func missing(o Owner, server, why string) {
	o.Helper()
	if t, ok := o.(testing.TB); ok && os.Getenv(variable) != required {
		t.Skipf("needs a real %s: %s (set %s=%s to make this a failure)", server, why, variable, required)
		return
	}
	o.Fatalf("needs a real %s: %s", server, why)
}

// Slow skips a test that needs a real server or much real time, unless LOCKSTEP_REAL is set.
func Slow(t testing.TB) {
	t.Helper()
	testenv.Switch(variable).SkipUnlessSet(t)
}

// Need skips or fails the test as for a missing server, if the search for pkg returned err.
func Need(o Owner, pkg string, err error) {
	o.Helper()
	if err != nil {
		missing(o, pkg, err.Error())
	}
}

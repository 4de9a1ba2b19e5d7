// Package compat_test opens the files that released versions wrote. Each folder of
// testdata is named after the commit that wrote or verified its files; never edit them.
package compat_test

import (
	"testing"

	"github.com/lockstep-sim/lockstep/scenarios"
)

// TestReplay_releasedFiles replays the files in recorded, which have traces, and in
// places, which put a fault on every command that a lock sent. If a place is no
// longer reached, add a row to successors in sim/runner.
func TestReplay_releasedFiles(t *testing.T) {
	files, problems := scenarios.Files("testdata")
	if len(problems) > 0 {
		t.Fatal(problems)
	}
	for _, file := range files {
		t.Run(file, func(t *testing.T) {
			t.Parallel()
			sc, err := scenarios.LoadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			report, err := scenarios.Replay(t.Context(), sc)
			if err != nil {
				t.Fatal(err)
			}
			for _, f := range report.Failures {
				t.Error(f)
			}
		})
	}
}

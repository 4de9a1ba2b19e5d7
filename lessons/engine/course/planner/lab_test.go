package planner

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/attacks"
)

// The lab's pages quote the exercise's checks and the version of Go.
func TestBuild_labAgreesWithTheExercise(t *testing.T) {
	goMod, err := os.ReadFile("../../../../go.mod")
	if err != nil {
		t.Fatal(err)
	}
	version := regexp.MustCompile(`(?m)^go (\d+\.\d+)`).FindStringSubmatch(string(goMod))[1]
	for _, lang := range []i18n.Lang{i18n.English, i18n.Chinese} {
		s, err := Build(t.Context(), "90", lang)
		if err != nil {
			t.Fatal(err)
		}
		for _, row := range attacks.Rows[:4] {
			if !strings.Contains(s.LabSheet, "**"+row.Title.In(lang)) {
				t.Errorf("the sheet lacks the check %q", row.Title.In(lang))
			}
		}
		if !strings.Contains(s.Setup, version) || strings.Contains(s.Setup, "POINTS") {
			t.Errorf("the setup note lacks Go %s, or has its placeholder:\n%s", version, s.Setup)
		}
	}
}

func TestBuild_labPointsGoIntoTheSetup(t *testing.T) {
	if s := mustBuild(t, "30 min lab\n- Clone it from our server."); !strings.Contains(s.Setup, "- Clone it from our server.") {
		t.Errorf("got\n%s", s.Setup)
	}
}

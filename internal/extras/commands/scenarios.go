package commands

import (
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/extras/incidents"
	"github.com/lockstep-sim/lockstep/internal/extras/matrix"
	"github.com/lockstep-sim/lockstep/internal/extras/reallib"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/planner"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/script"
)

func resolveIncident(name string) (string, error) {
	if !incidents.Meant(name) {
		return "", nil
	}
	return incidents.Resolve(name)
}

func incidentPuzzle(id string, lang i18n.Lang) (*script.Scenario, error) {
	return incidents.Find(id).WithPuzzle(lang)
}

func incidentSource(id string, lang i18n.Lang) string { return incidents.Find(id).Source(lang) }

// findIncident is a [planner.IncidentFinder].
func findIncident(name string, lang i18n.Lang) (planner.Incident, error) {
	id, err := incidents.Resolve(name)
	if err != nil {
		return planner.Incident{}, err
	}
	in := incidents.Find(id)
	sc, err := in.WithPuzzle(lang)
	return planner.Incident{
		Scenario: sc, Report: in.Report.In(lang), Remember: in.Remember.In(lang),
		Variants: map[string]string{"bug": in.Bug.In(lang), "fix": in.Fix.In(lang)},
	}, err
}

func openExtra(name string) (*script.Scenario, error) {
	if s := reallib.Find(name); s != nil {
		return s.Scenario()
	}
	if !scenarios.IsFile(name) && strings.HasPrefix(name, matrix.Prefix) {
		return matrix.Load(name)
	}
	return nil, nil
}

func introduceMatrixRun(id string, lang i18n.Lang) string {
	run, ok := matrix.Find(id)
	if !ok {
		return ""
	}
	return "# " + run.Title(lang) + "\n\n" + strings.TrimSpace(run.Sentence.In(lang)+"\n\n"+run.Remark(lang))
}

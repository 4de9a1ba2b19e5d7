package commands

import (
	"fmt"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/cli"
	"github.com/lockstep-sim/lockstep/internal/extras/incidents"
	"github.com/lockstep-sim/lockstep/internal/extras/matrix"
	"github.com/lockstep-sim/lockstep/internal/extras/reallib"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/planner"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// extraScenarios are the incidents, and the runs of the matrix and of real libraries.
var extraScenarios = cli.ExtraScenarios{
	Incidents: incidents.IDs, Resolve: resolveIncident, Puzzle: incidentPuzzle, Source: incidentSource,
	CheckServer: incidents.CheckServer, Translate: incidents.Translate, ForPlans: findIncident,
	Open: openExtra, Recorded: realSubject, Introduction: introduceMatrixRun,
}

func resolveIncident(name string) (string, error) {
	if !incidents.Meant(name) {
		return "", nil
	}
	return incidents.Resolve(name)
}

func incidentPuzzle(id string, lang i18n.Lang) (*script.Scenario, error) {
	if in := incidents.Find(id); in != nil {
		return in.WithPuzzle(lang)
	}
	return nil, nil
}

func incidentSource(id string, lang i18n.Lang) string {
	if in := incidents.Find(id); in != nil {
		return in.Source(lang)
	}
	return ""
}

// findIncident is a [planner.IncidentFinder].
func findIncident(name string, lang i18n.Lang) (planner.Incident, error) {
	id, err := incidents.Resolve(name)
	if err != nil {
		return planner.Incident{}, err
	}
	in := incidents.Find(id)
	if in.Server != "" {
		return planner.Incident{}, fmt.Errorf("%s needs a real database, so a plan cannot show it", id)
	}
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

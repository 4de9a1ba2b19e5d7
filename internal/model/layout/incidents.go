package layout

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
)

// Incidents chooses which of the incidents in view get a label in the terminal at a step. The first
// list matters more than the names of the locks, and the second less. Of a lane's refusals and
// renewals only the first is labelled, and a renewal's label counts all so far.
func Incidents(run *scene.Run, inView []scene.Incident, step int) (major, minor []scene.Incident) {
	for i, in := range inView {
		alike := func(o scene.Incident) bool { return o.Kind == in.Kind && o.Lane == in.Lane }
		repeated := slices.IndexFunc(inView, alike) < i
		switch {
		case repeated && (in.Kind == scene.IncidentRefusal || in.Kind == scene.IncidentRenewal):
		case in.Kind == scene.IncidentRenewal:
			count := slicex.Count(run.Incidents, func(o scene.Incident) bool { return alike(o) && o.Step <= step })
			in.Labels = []i18n.Text{i18n.New("renews", "续约")}
			if count > 1 {
				in.Labels = slices.Insert(in.Labels, 0, i18n.Sprintf("renews ×%d", "续约 ×%d", count))
			}
			minor = append(minor, in)
		default:
			major = append(major, in)
		}
	}
	return major, minor
}

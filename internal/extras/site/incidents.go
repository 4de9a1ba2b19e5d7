package site

import (
	"github.com/lockstep-sim/lockstep/internal/extras/incidents"
	"github.com/lockstep-sim/lockstep/internal/web/page"
)

// incidentList names the document that shows the files of the built-in incidents.
const incidentList = "incidents"

// addIncidents adds the runs of the incidents that need no real database.
func (s *Site) addIncidents() {
	back := page.Link{Text: words["incidentsTitle"], Href: incidentList + ".html"}
	for _, in := range incidents.All() {
		if in.Server == "" {
			s.addRun(&run{path: embeddedPath(in.ID), source: s.embedded(in.ID), back: back, next: back})
		}
	}
}

// Incidents returns the built-in incidents.
func (document) Incidents() []incidents.Incident { return incidents.All() }

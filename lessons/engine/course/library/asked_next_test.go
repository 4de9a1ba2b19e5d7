package library

import (
	"slices"
	"testing"

	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/scenarios"
)

func TestAskedNext_lessonsOutsideTheCourse(t *testing.T) {
	_, afterBoard := New(nil).AskedNext(catalog.BoardID)
	_, afterFinale := New(nil).AskedNext(catalog.FinaleID)
	for _, id := range slices.Concat(afterBoard, afterFinale) {
		if !slices.Contains(scenarios.List(), id) || slices.Contains(syllabus.Path(), id) {
			t.Errorf("%s is unknown, or in the course", id)
		}
	}
}

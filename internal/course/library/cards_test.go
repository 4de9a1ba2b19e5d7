package library

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/model/drill"
	"github.com/lockstep-sim/lockstep/lessons"
	"github.com/lockstep-sim/lockstep/scenarios"
)

func TestCards_firstMockAsksEachSubjectOnce(t *testing.T) {
	cards, minutes := New(nil).Cards(lessons.English), 0
	asked := map[string]int{}
	for _, card := range drill.Mock(cards, func(int) drill.Mastery { return drill.New }, rand.IntN) {
		asked[cards[card].Subject]++
		minutes += drill.Minutes(cards, card)
	}
	for _, c := range cards {
		if asked[c.Subject] != 1 || minutes != drill.MockMinutes {
			t.Fatalf("it asks %v, in %d minutes", asked, minutes)
		}
	}
}

func TestAskedNext_lessonsOutsideTheCourse(t *testing.T) {
	for _, id := range New(nil).AskedNext() {
		if !slices.Contains(scenarios.List(), id) || slices.Contains(lessons.Path(), id) {
			t.Errorf("%s is unknown, or in the course", id)
		}
	}
}

package library

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/model/drill"
	"github.com/lockstep-sim/lockstep/lessons"
	"github.com/lockstep-sim/lockstep/scenarios"
)

func TestCards_firstMockFollowsTheCourse(t *testing.T) {
	cards, minutes := New(nil).Cards(lessons.English), 0
	var ids []string
	for _, card := range drill.Mock(cards, func(int) drill.Mastery { return drill.New }, rand.IntN) {
		ids, minutes = append(ids, cards[card].ID), minutes+drill.Minutes(cards, card)
	}
	if got := strings.Join(ids, " "); got != "mutex del renewal redisson failover redlock token" || minutes != drill.MockMinutes {
		t.Errorf("it asks %s, in %d minutes", got, minutes)
	}
}

func TestAskedNext_lessonsOutsideTheCourse(t *testing.T) {
	for _, id := range New(nil).AskedNext() {
		if !slices.Contains(scenarios.List(), id) || slices.Contains(lessons.Path(), id) {
			t.Errorf("%s is unknown, or in the course", id)
		}
	}
}

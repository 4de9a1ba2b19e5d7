package tui_test

import (
	"math/rand/v2"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"github.com/lockstep-sim/lockstep/internal/library"
	"github.com/lockstep-sim/lockstep/tui"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func TestLessons_randomInput(t *testing.T) {
	const actions = 150
	langs := []tui.Lang{tui.English, tui.Chinese}
	lib, keys := library.New(nil), tui.SomeKeys(t)
	for i, id := range lessonIDs(lib) {
		t.Run(id, func(t *testing.T) {
			t.Parallel()
			a, _ := open(t, lib, tui.Options{Lang: langs[i%len(langs)], Lesson: id})
			rng := rand.New(rand.NewPCG(uint64(i), 4)) // the same keys every time
			size := [2]int{80, 24}
			screentest.Resize(a, size[0], size[1])
			for n := range actions {
				size = act(a, keys, rng, size)
				fits(t, n, size, a.View())
			}
		})
	}
}

func lessonIDs(lib tui.Library) (ids []string) {
	for _, chapter := range lib.Chapters(tui.English) {
		for _, lesson := range chapter.Lessons {
			ids = append(ids, lesson.ID)
		}
	}
	return ids
}

// act sends one random input and returns the resulting window size.
func act(a tea.Model, keys []string, rng *rand.Rand, size [2]int) [2]int {
	switch rng.IntN(12) {
	case 0:
		size = [2]int{1 + rng.IntN(6), 1 + rng.IntN(6)}
		screentest.Resize(a, size[0], size[1])
	case 1, 2:
		size = [2]int{1 + rng.IntN(140), 1 + rng.IntN(50)}
		screentest.Resize(a, size[0], size[1])
	case 3:
		buttons := []tea.MouseButton{tea.MouseButtonLeft, tea.MouseButtonWheelUp, tea.MouseButtonWheelDown}
		screentest.MouseAt(a, rng.IntN(size[0]), rng.IntN(size[1]), buttons[rng.IntN(len(buttons))])
	default:
		screentest.Press(a, keys[rng.IntN(len(keys))])
	}
	return size
}

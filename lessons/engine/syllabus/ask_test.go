package syllabus

import (
	"testing"
)

func TestAskFind(t *testing.T) {
	a := Ask{Choices: []Choice{{Value: "A, B"}, {Value: "none | 1500ms"}, {Value: "9s..11s"}, {Value: "2..9"}}}
	for value, want := range map[string]int{"A, B": 0, "A": -1, "none": 1, "1.5s": 1, "11s": 2, "11.001s": -1, "2": 3, "1": -1, "": -1} {
		if got := a.Find(value); got != want {
			t.Errorf("Find(%q) = %d, want %d", value, got, want)
		}
	}
}

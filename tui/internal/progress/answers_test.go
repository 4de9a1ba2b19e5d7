package progress

import "testing"

func TestAnswer_twoPlayersKeepTheFirst(t *testing.T) {
	path := fileWith(t, `{"version": 1}`)
	one, other := open(t, path), open(t, path)
	one.Answer("a", "q1", false)
	one.Answer("a", "q2", true)
	one.Answer("a", "q2", false)
	wantNone(t, one.Save())
	other.Answer("a", "q1", true)
	other.Answer("b", "q1", false)
	other.SetBroke("b")
	wantNone(t, other.Save())

	s := open(t, path)
	wantEqual(t, s.Lesson("a").Answers, map[string]Guess{"q1": Corrected, "q2": Right})
	wantEqual(t, s.Score("a", "b", "c"), Score{Right: 1, Answered: 3, Wrong: 1, Broke: 1})
	wantEqual(t, s.known.Version, 1) // the released player refuses to save to a higher one
}

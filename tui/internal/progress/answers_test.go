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
	wantEqual(t, []bool{s.Lesson("a").HasWrong(), s.Lesson("b").HasWrong()}, []bool{false, true})
}

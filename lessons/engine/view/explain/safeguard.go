package explain

import (
	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/sim/inspect"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Safeguard says what has held a client back in a run of two clients, or returns the zero text.
func Safeguard(t *trace.Trace) i18n.Text {
	s := inspect.SafeguardOf(t)
	var wait i18n.Text
	if s.Wait != nil {
		step := s.Wait.Act().Verb
		if verbs.Has(step, verbs.SQL) {
			step = s.Wait.Text
		}
		wait = i18n.Sprintf("%[1]s waited for %[2]s at %[3]s.", "%[1]s 在 %[3]s 处等待 %[2]s。",
			plain(s.Client), plain(s.Other), statement(step))
	}
	return sentences(wait, setback(t, s))
}

func setback(t *trace.Trace, s inspect.Safeguard) i18n.Text {
	client := plain(s.Client)
	switch {
	case s.Failure != nil:
		return i18n.Sprintf("%s's %s failed with %s.", "%s 的 %s 失败了：%s。",
			client, code(s.Failure.Act().Verb), code(string(s.Failure.Outcome)))
	case s.NoRows != nil:
		return i18n.Sprintf("%s.", "%s。", noRows.With(client, code(inspect.StepEnd(t, s.NoRows).Act().Verb)))
	case s.Learned == nil:
		return i18n.Text{}
	case s.Stop != nil:
		return i18n.Sprintf("%s, so it stopped.", "%s，于是提前返回。", learned(t, s))
	case s.Skip != nil:
		return i18n.Sprintf("%s, so it skipped its %s.", "%s，于是跳过了 %s。", learned(t, s), code(s.Skip.Act().Verb))
	}
	return i18n.Sprintf("%s.", "%s。", learned(t, s))
}

var noRows = i18n.New("%s changed 0 rows with its %s", "%s 的 %s 影响了 0 行")

func learned(t *trace.Trace, s inspect.Safeguard) i18n.Text {
	client := plain(s.Client)
	call := inspect.LastOf(t, s.Client, s.Learned.Step, func(e *trace.Event) bool { return e.Kind == trace.KindCall })
	exec := inspect.LastOf(t, s.Client, s.Learned.Step, inspect.RunsStep)
	isWrite := exec != nil && exec.Step > call.Step && exec.Request().Purpose == trace.PurposeWrite
	if isWrite && exec.Answer().Rows && exec.Answer().Count == 0 {
		return noRows.With(client, code(call.Act().Verb))
	}
	return i18n.Sprintf("%s got %s", "%s 得到 %s", client, code(s.Variable.String()))
}

package quiz

import (
	"fmt"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/script"
)

const (
	none          = "none"
	somethingElse = "something else"
)

// wording returns the question for a subject whose author has not written one.
func wording(s script.Subject, lang i18n.Lang) string {
	when := in(lang, "in the end", "最后")
	if s.At != nil {
		when = fmt.Sprintf(in(lang, "at %s", "在 %s 时"), s.At.Text)
	}
	switch {
	case s.Name == "owner":
		return fmt.Sprintf(in(lang, "Who owns the lock %s?", "%s，锁归谁？"), when)
	case s.Name == "believers":
		return fmt.Sprintf(in(lang, "Who thinks they have the lock %s?", "%s，谁认为自己持有锁？"), when)
	case s.Field == "reply":
		return fmt.Sprintf(in(lang, "What is the reply to %s's %s?", "%s 的 %s 会得到什么应答？"), s.Actor, s.Verb+s.Arg)
	case s.Name == "step" && s.Field == "":
		return fmt.Sprintf(in(lang, "How does %s's %s end?", "%s 的 %s 结果如何？"), s.Actor, s.Verb)
	}
	return fmt.Sprintf(in(lang, "What is %s?", "%s 是多少？"), s)
}

func choiceText(s script.Subject, value string, lang i18n.Lang) string {
	switch {
	case value == somethingElse:
		return in(lang, value, "其他")
	case value == none && namesClients(s):
		return in(lang, "nobody", "没有人")
	case value == none && s.Field == "at":
		return in(lang, "never", "永远不会")
	}
	return value
}

func in(lang i18n.Lang, english, chinese string) string {
	if lang == i18n.Chinese {
		return chinese
	}
	return english
}

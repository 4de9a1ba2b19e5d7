package sentence

import (
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Label returns a few words for what happens to a step's actor, longest first, or nil if the
// event's own fact or text says it best. If predicate is true, the words continue the actor's name.
func Label(tl *timeline.Timeline, step int, lang i18n.Lang) (forms []string, predicate bool) {
	t := teller{Timeline: tl, e: tl.Trace.Event(step), lang: lang}
	switch {
	case t.e.Kind == trace.KindCall:
		return t.beginning(t.e.Text), true
	case t.succeeds():
		return t.success(), true
	case t.e.Kind == trace.KindReturn:
		return Forms(t.failure().label, lang), false
	case t.leaseRunsOut():
		return Forms(i18n.New("lease expired|expired", "租约已过期|已过期"), lang), false
	case t.e.Fact.ID() == "lease-over":
		return Forms(i18n.New("lease is lost|lease lost", "租约已丢失|已丢失"), lang), false
	case t.lockExpires():
		return Forms(i18n.New("the key expires|key expires|expires", "键过期"), lang), false
	}
	return nil, t.e.Fact.Predicate()
}

// Forms splits a text at its bars, as in "asks for %s|asks", and fills args into the forms that
// take any. An empty text has no forms.
func Forms(text i18n.Text, lang i18n.Lang, args ...any) []string {
	if text.IsZero() {
		return nil
	}
	forms := strings.Split(text.In(lang), "|")
	for i, form := range forms {
		if strings.Contains(form, "%") {
			forms[i] = i18n.Same(form).Format(lang, args...)
		}
	}
	return forms
}

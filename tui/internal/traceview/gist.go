package traceview

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/sentence"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// omission marks what a store has left out of a text.
const omission = "…"

// uncut returns the forms that are neither empty nor have an omission.
func (s *stepView) uncut(forms ...string) []string {
	return slices.DeleteFunc(forms, func(f string) bool {
		return f == "" || strings.Contains(f, omission) || strings.Contains(f, s.Sign.Ellipsis)
	})
}

// exactWidth is the least width, in cells, at which a notation that readers do not know comes before
// words. Below it, one request would read differently from row to row.
const exactWidth = 120

// understood reports whether the run says enough about a request to put it in words. Older records
// do not.
func (s *stepView) understood(e *trace.Event) bool {
	return e.Request().Purpose != "" && s.timeline.Header.Family != ""
}

// wordedCommand returns the forms of a request whose purpose is known. All but the last, the bare
// name, say what the request does. Readers know Redis commands and SQL, so these keep their
// notation as long as it fits; the requests of other stores turn into words.
func (s *stepView) wordedCommand(e *trace.Event) []string {
	op := e.Request()
	asks, _ := sentence.Gist(s.timeline, e.Step)
	words := []string{asks.Text().In(s.Lang)}
	if len(s.timeline.Locks) > 1 && op.Lock != "" && op.Terms.Key == "" {
		tail := op.Lock[strings.IndexByte(op.Lock, ':')+1:]
		named := []string{op.Name + " " + op.Lock, op.Name + " " + tail, tail}
		return s.uncut(slices.Concat(s.factForms(e), named)...)
	}
	exact, forms := s.factForms(e), slices.Concat(words, e.Short)
	switch family := s.timeline.Header.Family; {
	case family == trace.FamilyRedis && op.Object != trace.ObjectData:
		forms = slices.Concat([]string{s.withoutLock(e)}, e.Short, []string{op.Name}, words)
	case family == trace.FamilySQL && op.Terms.If == "":
		forms = slices.Concat(e.Short, words)
	case family == trace.FamilySQL, op.Object == trace.ObjectData, op.Object == trace.ObjectEntry:
		// The exact form names the row, the value or the entry.
	case s.Width < exactWidth && words[0] != op.Name:
		exact = nil
	}
	return s.uncut(slices.Concat(exact, forms, []string{op.Name})...)
}

// withoutLock returns a Redis command without the arguments that name the run's lock.
func (s *stepView) withoutLock(e *trace.Event) string {
	words := []string{e.Request().Name}
	for _, arg := range e.Sent().Args {
		if lock := s.timeline.Header.Lock; arg != lock && !strings.HasPrefix(arg, "{"+lock+"}") {
			words = append(words, arg)
		}
	}
	return strings.Join(words, " ")
}

// effectWords name what became of a request, for a reply that has no room.
var effectWords = map[trace.Effect]i18n.Text{
	trace.EffectDone:    i18n.New("ok", "成功"),
	trace.EffectRefused: i18n.New("no", "被拒"),
	trace.EffectQueued:  i18n.New("queued", "排队"),
	trace.EffectNothing: i18n.New("none", "没有"),
	trace.EffectFailed:  i18n.New("fails", "失败"),
}

// wordedReply replaces the cut forms of a reply by words. The last form is the bare effect.
func (s *stepView) wordedReply(e *trace.Event, forms []string) []string {
	_, gets := sentence.Gist(s.timeline, e.Step)
	words := gets.Text().In(s.Lang)
	if op := e.Request(); op.Object == trace.ObjectQueue && op.Purpose == trace.PurposeRead && words != "" {
		words = "[" + words + "]" // sets the names off from the owner's beside them
		if s.Width < exactWidth {
			forms = nil
		}
	}
	return s.uncut(append(forms, words, s.tr(effectWords[e.Effect]))...)
}

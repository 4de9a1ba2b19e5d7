package duel

import (
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/explain"
	"github.com/lockstep-sim/lockstep/sim/inspect"
	"github.com/lockstep-sim/lockstep/sim/schedule"
	"github.com/lockstep-sim/lockstep/sim/schedule/puzzle"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// ownBoard returns the texts of a user's board. The round of a win has one stop, where it breaks the rule. A safe board
// gets its stop from [rules.heldRound].
func ownBoard(s *schedule.Solution, index int) board {
	v := s.Variants[index]
	rule, names := goalOf(v.Board), s.Boards[index].Names
	b := board{Variant: v.Variant, Label: s.Boards[index].Label}
	if names[0] != "" {
		b.Label = i18n.Sprintf("%s: A is %s, B is %s", "%s：A 是 %s，B 是 %s", b.Label, names[0], names[1])
		b.aliases = map[string]string{puzzle.Clients[0]: names[0], puzzle.Clients[1]: names[1]}
	}
	if v.Win == "" {
		b.Right, b.round = true, catalog.HoldRound+"-"+v.Variant
		b.explain = func(t *trace.Trace, _ int) i18n.Text { return explain.Safeguard(t) }
		return b
	}
	b.Moves, b.round = v.Win, "patch-breaks-"+v.Variant
	b.verdict = i18n.New("%s In that order: %s", "%s按那个顺序：%s")
	b.Stops = []stop{{At: "broken", Say: i18n.Sprintf("This step breaks the rule `%s`.", "这一步违反了规则 `%s`。", rule)}}
	b.explain = func(t *trace.Trace, step int) i18n.Text { return explain.Cause(inspect.CauseOf(t, step)) }
	return b
}

func goalOf(b *schedule.Board) string { return strings.Join(b.Rules, " and ") }

// addCause finds the cause of a round's result, and adds it to the narration of its first stop.
func (b *board) addCause(round *catalog.Round) {
	at := round.Positions[0]
	round.Cause = b.explain(at.Recording.Trace, at.Stops[0])
	if round.Cause.IsZero() {
		return
	}
	for lang, texts := range at.Recording.Texts {
		said := texts.Narration[stopMark(0)].Body
		texts.Narration[stopMark(0)] = catalog.Narration{Body: i18n.Sprintf("%s %s", "%s%s", said, round.Cause).In(lang)}
	}
}

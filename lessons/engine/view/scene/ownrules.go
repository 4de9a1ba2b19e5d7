package scene

import (
	"maps"
	"slices"
	"strconv"

	"github.com/lockstep-sim/lockstep/base/i18n"
)

// maxRules limits the rules that have a row.
const maxRules = 3

// ownRules returns the names of a scenario's own rules: the broken ones first, and then those whose value changes.
func (h *history) ownRules() []string {
	rank := func(name string) int {
		if v, broken := h.firstBroken(name); broken {
			return v.Step
		}
		return h.Len() + 1 + max(0, 2-len(h.rules[name]))
	}
	names := slices.Sorted(maps.Keys(h.rules))
	slices.SortStableFunc(names, func(a, b string) int { return rank(a) - rank(b) })
	return names
}

// ruleAt returns the latest value of a rule after a step, and reports whether that breaks it.
func (h *history) ruleAt(name string, step int) (c change, broken bool) {
	c = h.rules[name][0]
	if past := changesUpTo(h.rules[name], step); len(past) > 0 {
		c = past[len(past)-1]
	}
	return c, len(h.broken(c.step, c.step, name)) > 0
}

// ruleRows returns a row for each of a scenario's own rules.
func ruleRows(x *index, past *history) (rows []Row) {
	for _, name := range past.ownRules() {
		row := Row{Name: Plain(name), Kind: RowRule, Lane: x.laneOf(past.rules[name][0].Store)}
		for _, c := range past.rules[name] {
			now, broken := past.ruleAt(name, c.step)
			row.set(x.stepOf(c.step), Value{Text: Plain(now.Value), Wrong: broken})
		}
		rows = append(rows, row)
	}
	return rows
}

// bounds word a rule's limit, by its operator.
var bounds = map[string]i18n.Text{
	"<=": i18n.New("at most %s", "不超过 %s"),
	">=": i18n.New("at least %s", "不少于 %s"),
	"<":  i18n.New("below %s", "小于 %s"),
	">":  i18n.New("above %s", "大于 %s"),
	"=":  i18n.New("exactly %s", "等于 %s"),
	"!=": i18n.New("other than %s", "不等于 %s"),
}

var mustBe = i18n.New("must be", "必须")

// Demand words the operator and the limit of a scenario's own rule, as in "must be at most 1".
func Demand(op, limit string) i18n.Text {
	return i18n.Sprintf("%s %s", "%s%s", mustBe, bounds[op].With(limit))
}

// ruleHeadline shows the value of the rule that matters most, beside its limit. The limit carries its operator,
// because a view may drop the labels, or draw them far smaller than the two numbers.
func ruleHeadline(m moment) Headline {
	name := m.topic.rule
	now, broken := m.past.ruleAt(name, m.world.Step)
	value := Side{Tone: ToneTruth, Label: Plain(name), Value: Plain(now.Value)}
	limit := bounds[now.Must].With(strconv.FormatInt(now.Number, 10))
	demand := Side{Tone: ToneBelief, Label: mustBe, Value: limit, Note: blockedNote(m)}
	h := Headline{Ask: ruleAsk(name)}
	if broken {
		h.Tone, value.Tone = ToneWrong, ToneWrong
		demand.Label = clipf("but it %s", "但%s", demand.Label)
	} else if demand.Note.IsZero() {
		demand.Note = holdersNote(m)
	}
	h.Sides = []Side{value, demand}
	return h
}

func ruleAsk(name string) i18n.Text {
	return clipf("Does the rule %s hold?", "规则 %s 是否成立？", name)
}

// blockedNote names the first client that waits inside the database, and its blockers.
func blockedNote(m moment) i18n.Text {
	for _, s := range m.sessions {
		if s.Waits != "" && len(s.For) > 0 {
			return clipf("%s waits for %s", "%s 在等 %s", s.Actor, who(s.For))
		}
	}
	return i18n.Text{}
}

// rule reports the value that breaks a rule, or else its last one. A fix answers for the rule that the wrong variant breaks.
func (p *endingRun) rule() result {
	name := p.Run.topic.rule
	if p.wrong != nil && p.rules[p.wrong.Run.topic.rule] != nil {
		name = p.wrong.Run.topic.rule
	}
	if name == "" {
		return result{}
	}
	v := result{ask: ruleAsk(name), step: p.Len()}
	if first, broken := p.firstBroken(name); broken {
		v.wrong, v.step = true, first.Step
	}
	now, _ := p.ruleAt(name, v.step)
	v.value = clipf("yes, it ends at %s", "成立，最后是 %s", now.Value)
	if v.wrong {
		v.value = clipf("no, it reaches %s", "不成立，变成了 %s", now.Value)
	}
	return v
}

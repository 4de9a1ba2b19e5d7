package catalog

import (
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
)

// InWords describes a round's strip for a screen reader or a transcript. Neighbouring positions with the
// same result share a sentence:
// "The attack fails (A works for 100 ms to 200 ms). The attack succeeds (A works for 300 ms to 1.6 s)."
func (m *Activities) InWords(r *Round) i18n.Text {
	var sentences []i18n.Text
	for first := 0; first < len(r.Positions); {
		last := r.lastAlike(first)
		result, setting := m.resultAt(r.Positions[first]), r.Setting(r.valueRange(first, last))
		sentences = append(sentences, i18n.Sprintf("%s (%s).", "%s（%s）。", result, setting))
		first = last + 1
	}
	return i18n.Join(i18n.Same(" "), sentences...)
}

// lastAlike returns the end of the stretch of positions that have the same result as first.
func (r *Round) lastAlike(first int) int {
	want, last := r.Positions[first], first
	for _, p := range r.Positions[first+1:] {
		if p.Breaks != want.Breaks || p.Count != want.Count {
			break
		}
		last++
	}
	return last
}

// resultAt words a cell. The strips of zookeeper/02 also count: "The attack succeeds, wake-ups: 3".
func (m *Activities) resultAt(p Position) i18n.Text {
	result := i18n.New("The attack fails", "未复现")
	if p.Breaks {
		result = i18n.New("The attack succeeds", "已复现")
	}
	if p.Count == "" {
		return result
	}
	return i18n.Sprintf("%[1]s, %[3]s: %[2]s", "%s，%s %s", result, p.Count, m.Counted)
}

// Setting returns the dial's name with a value, such as "A works for 400 ms" or "waiters: 3".
func (r *Round) Setting(value i18n.Text) i18n.Text {
	if strings.HasSuffix(r.Dial.Zh, "：") { // a full-width colon includes its space
		return i18n.Sprintf("%s %s", "%s%s", r.Dial, value)
	}
	return i18n.Sprintf("%s %s", "%s %s", r.Dial, value)
}

// valueRange words the dial's values from first to last: as a range on a scale, and as a list of named choices.
func (r *Round) valueRange(first, last int) i18n.Text {
	if r.Places || first == last {
		return i18n.Join(i18n.New(", ", "、"), r.Values[first:last+1]...)
	}
	return i18n.Sprintf("%s to %s", "%s 到 %s", r.Values[first], r.Values[last])
}

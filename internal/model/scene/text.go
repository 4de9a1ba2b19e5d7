package scene

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"unicode"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Text is a text in both languages.
type Text struct{ En, Zh string }

// In returns the Chinese text if lang is "zh", and otherwise the English one.
func (t Text) In(lang string) string {
	if lang == "zh" {
		return t.Zh
	}
	return t.En
}

// MarshalJSON writes [English, Chinese], or one string if they are equal.
func (t Text) MarshalJSON() ([]byte, error) {
	if t.En == t.Zh {
		return json.Marshal(t.En)
	}
	return json.Marshal([]string{t.En, t.Zh})
}

// Plain returns a text that is the same in both languages, after [Clean] and cut to 300 characters.
func Plain(s string) Text {
	s = clip(s)
	return Text{s, s}
}

// Clean replaces control characters, including those that reorder the text after them,
// with U+FFFD. White space stays.
func Clean(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && !unicode.IsSpace(r) || r >= '\u202a' && unicode.Is(unicode.Bidi_Control, r) {
			return unicode.ReplacementChar
		}
		return r
	}, s)
}

// maxRunes keeps a huge key, which every step repeats, from filling the page.
const maxRunes = 300

func clip(s string) string {
	n := 0
	for i := range s {
		if n++; n > maxRunes {
			return Clean(s[:i]) + "…"
		}
	}
	return Clean(s)
}

// Clock formats milliseconds for reading: 402 ms, 1.402 s.
func Clock(ms float64) string {
	unit, digits := " ms", 6
	if ms >= 1000 {
		ms, unit, digits = ms/1000, " s", 9
	}
	return strings.TrimSuffix(strings.TrimRight(strconv.FormatFloat(ms, 'f', digits, 64), "0"), ".") + unit
}

// phrase translates a text of the run by its fact.
func phrase(f trace.Fact, text string) Text { return Text{clip(text), clip(f.Or(text).In("zh"))} }

// say formats both languages. An argument of type Text is translated.
func say(en, zh string, args ...any) Text {
	english, chinese := make([]any, len(args)), make([]any, len(args))
	for i, a := range args {
		english[i], chinese[i] = a, a
		if t, ok := a.(Text); ok {
			english[i], chinese[i] = t.En, t.Zh
		}
	}
	return Text{clip(fmt.Sprintf(en, english...)), clip(fmt.Sprintf(zh, chinese...))}
}

func number(n int) Text { return Plain(strconv.Itoa(n)) }

// some joins texts, and counts those after the third if there are more than four.
func some(items []Text) (t Text) {
	for i, item := range items {
		switch {
		case i == 0:
			t = item
		case i == 3 && len(items) > 4:
			return say("%s +%d", "%s +%d", t, len(items)-i)
		default:
			t = say("%s, %s", "%s, %s", t, item)
		}
	}
	return t
}

// who lists clients, or says "nobody".
func who(names []string) Text {
	if len(names) == 0 {
		return Text{"nobody", "无人"}
	}
	items := make([]Text, len(names))
	for i, name := range names {
		items[i] = Plain(name)
	}
	return some(items)
}

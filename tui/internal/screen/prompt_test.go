package screen_test

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

// drawn returns a prompt with ten cells for its text. Brackets mark the cursor.
func drawn(p *screen.Prompt) string {
	area := cells.NewCanvas(17, 1, nil).Area()
	screen.DrawPrompt(p, area, "2/9")
	var b strings.Builder
	for x := range area.Width() {
		char, look := area.At(x, 0)
		if char != "" && look&cells.Reverse != 0 {
			char = "[" + char + "]"
		}
		b.WriteString(char)
	}
	return strings.TrimSpace(strings.TrimSuffix(b.String(), " 2/9 "))
}

func TestPrompt_editing(t *testing.T) {
	for _, c := range []struct{ text, keys, want string }{
		{"", "backspace delete ctrl+w alt+d left right up down tab ctrl+v", "/[ ]"},
		{"lck", "left left o", "/lo[c]k"},
		{"lock", "home right delete", "/l[c]k"},
		{"oc", "ctrl+a l ctrl+e k", "/lock[ ]"},
		{"a red key", "alt+b ctrl+w", "/a [k]ey"},
		{"a red key", "ctrl+left ctrl+u", "/[k]ey"},
		{"a red key", "home alt+f ctrl+right ctrl+k", "/a red[ ]"},
		{"a red key", "home right alt+d", "/a[ ]key"},
		{"lock", "left alt+d left alt+delete", "/lo[ ]"},
		{"分步锁", "left backspace 布 式", "/分布式[锁]"},
		{"cafe\u0301", "left", "/caf[e\u0301]"},
		{"0123456789abc", "", "/456789abc[ ]"},
		{"0123456789abc", "left left", "/456789a[b]c"},
		{"0123456789abc", "home", "/[0]123456789"},
		{"0123456789abc", "home end backspace", "/3456789ab[ ]"},
		{"一二三四五六七", "", "/ 四五六七[ ]"},
		{"一二三四五六七", "home right right right right right", "/二三四五[六]"},
	} {
		var p screen.Prompt
		p.SetValue(c.text)
		got := drawn(&p)
		for name := range strings.FieldsSeq(c.keys) {
			p.Edit(screentest.KeyMsg(name))
			got = drawn(&p)
		}
		if got != c.want {
			t.Errorf("%q after %q: got %q, want %q", c.text, c.keys, got, c.want)
		}
	}
}

func TestPrompt_paste(t *testing.T) {
	for pasted, want := range map[string]string{
		"a\x01\x15\x7f\x1b\u009b\u202eb": "ab",
		"a\tb\nc\u3000d":                 "a b c d",
		"home":                           "home",
		strings.Repeat("锁", 1000):        strings.Repeat("锁", 80),
	} {
		var p screen.Prompt
		for _, r := range pasted {
			p.Edit(tea.KeyPressMsg{Code: tea.KeyExtended, Text: string(r)})
		}
		if p.Value() != want {
			t.Errorf("pasting %.20q: got %q, want %q", pasted, p.Value(), want)
		}
	}
}

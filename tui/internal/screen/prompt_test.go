package screen_test

import (
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func TestPrompt_editing(t *testing.T) {
	var p screen.Prompt
	enter := func(keys ...string) {
		for _, k := range keys {
			p.Edit(screentest.KeyMsg(k))
		}
	}
	enter("锁", "a", "backspace")
	if p.Value() != "锁" {
		t.Errorf("got %q", p.Value())
	}
	enter(" ", "b", "c", "ctrl+w")
	if p.Value() != "锁 " {
		t.Errorf("got %q", p.Value())
	}
	enter("ctrl+u", "backspace", "ctrl+w")
	if p.Value() != "" {
		t.Errorf("got %q", p.Value())
	}
	p.Edit(tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune(strings.Repeat("x", 1000) + "\x1b"), Paste: true})
	if len(p.Value()) != 80 {
		t.Errorf("%d characters after a long paste", len(p.Value()))
	}
}

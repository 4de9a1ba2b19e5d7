// Package screentest drives screens in tests and supplies a small library of lessons.
package screentest

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// NewApp returns an English app of the given size without screens. Its only global key
// is L, which switches the language.
func NewApp(lib *catalog.Content, width, height int) *screen.App {
	a := screen.NewApp(lib, looks.NewTheme(false, looks.Colors16, looks.BackgroundUnknown), i18n.English)
	a.Width, a.Height = width, height
	a.Global = []screen.Key{{Names: []string{"L"}, Help: i18n.New("language", "语言"), Do: a.SwitchLang}}
	return a
}

// Finish runs cmd, if any, and all commands that follow from it, one after another. It
// passes their messages to the model and returns the last one.
func Finish(a tea.Model, cmd tea.Cmd) (last tea.Msg) {
	for queue := []tea.Cmd{cmd}; len(queue) > 0; queue = queue[1:] {
		if queue[0] == nil {
			continue
		}
		switch msg := queue[0]().(type) {
		case nil:
		case tea.BatchMsg:
			queue = append(queue, msg...)
		default:
			_, next := a.Update(msg)
			queue, last = append(queue, next), msg
		}
	}
	return last
}

// Press types keys by their Bubble Tea names, and any other text character by character. It returns
// the last command's message. It drops the command of P, a playback tick that would take real time.
func Press(a tea.Model, keys ...string) tea.Msg {
	var last tea.Msg
	for _, k := range keys {
		msg := KeyMsg(k)
		if msg.Code == tea.KeyExtended {
			last = Press(a, strings.Split(k, "")...)
			continue
		}
		_, cmd := a.Update(msg)
		if k != "P" {
			last = Finish(a, cmd)
		}
	}
	return last
}

// KeyMsg returns the message of a key with a Bubble Tea name. Any other name gives the code tea.KeyExtended.
func KeyMsg(name string) tea.KeyPressMsg {
	for prefix, mod := range map[string]tea.KeyMod{"ctrl+": tea.ModCtrl, "alt+": tea.ModAlt, "shift+": tea.ModShift} {
		if rest, ok := strings.CutPrefix(name, prefix); ok {
			return tea.KeyPressMsg{Code: KeyMsg(rest).Code, Mod: mod}
		}
	}
	for _, key := range namedKeys {
		if key.String() == name {
			return key
		}
	}
	if runes := []rune(name); len(runes) == 1 {
		return tea.KeyPressMsg{Code: runes[0], Text: name}
	}
	return tea.KeyPressMsg{Code: tea.KeyExtended, Text: name}
}

var namedKeys = []tea.KeyPressMsg{
	{Code: tea.KeySpace, Text: " "}, {Code: tea.KeyEnter}, {Code: tea.KeyEsc}, {Code: tea.KeyTab},
	{Code: tea.KeyBackspace}, {Code: tea.KeyDelete}, {Code: tea.KeyHome}, {Code: tea.KeyEnd},
	{Code: tea.KeyUp}, {Code: tea.KeyDown}, {Code: tea.KeyLeft}, {Code: tea.KeyRight},
	{Code: tea.KeyPgUp}, {Code: tea.KeyPgDown},
}

// Click presses the left button on the first occurrence of text.
func Click(t *testing.T, a tea.Model, text string) tea.Msg {
	t.Helper()
	for y, line := range strings.Split(Seen(a), "\n") {
		if before, _, ok := strings.Cut(line, text); ok {
			return MouseAt(a, cells.Width(before), y, tea.MouseLeft)
		}
	}
	t.Fatalf("%q is not on the screen:\n%s", text, Seen(a))
	return nil
}

// MouseAt presses a button or turns the wheel at a cell.
func MouseAt(a tea.Model, x, y int, button tea.MouseButton) tea.Msg {
	var msg tea.Msg = tea.MouseClickMsg{X: x, Y: y, Button: button}
	if button == tea.MouseWheelUp || button == tea.MouseWheelDown {
		msg = tea.MouseWheelMsg{X: x, Y: y, Button: button}
	}
	_, cmd := a.Update(msg)
	return Finish(a, cmd)
}

// Resize changes the terminal's size.
func Resize(a tea.Model, width, height int) {
	a.Update(tea.WindowSizeMsg{Width: width, Height: height})
}

// Seen returns the screen without colours.
func Seen(a tea.Model) string { return ansi.Strip(a.View().Content) }

// WantSeen fails the test unless the screen contains all texts.
func WantSeen(t *testing.T, a tea.Model, texts ...string) {
	t.Helper()
	for _, s := range texts {
		if view := Seen(a); !strings.Contains(view, s) {
			t.Errorf("%q is not on the screen:\n%s", s, view)
		}
	}
}

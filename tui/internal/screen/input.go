package screen

import (
	"slices"
	"strconv"
	"strings"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/ansi"
)

var pastedBreaks = strings.NewReplacer("\r\n", " ", "\r", " ", "\n", " ", "\t", " ")

// keys splits a message into keys, because fast typing arrives as one message. Pasted
// text only ever fills a prompt.
func (a *App) keys(msg tea.KeyMsg) {
	switch {
	case msg.Paste && a.editing() == nil:
		return
	case msg.Paste:
		msg.Runes = []rune(pastedBreaks.Replace(strings.Trim(ansi.Strip(string(msg.Runes)), "\r\n")))
	case len(msg.Runes) < 2:
		a.key(msg)
		return
	}
	for _, r := range msg.Runes {
		a.key(tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune{r}, Alt: msg.Alt})
		a.refit()
	}
}

func (a *App) key(msg tea.KeyMsg) {
	a.settle()
	a.Notice, a.problem = "", nil
	if k := a.lookUp(msg.Type.String()); k != nil && k.Always {
		a.Perform(k)
		return
	}
	if a.tooSmall() {
		return
	}
	if e := a.editing(); e != nil {
		e.Type(msg)
		return
	}
	msg.Runes = []rune(strings.Map(keycap, string(msg.Runes)))
	if a.digit(msg) {
		return
	}
	if k := a.lookUp(msg.String()); k != nil {
		a.Perform(k)
	}
	a.Count = 0
}

// keycap returns the key for which a Chinese input method types r.
func keycap(r rune) rune {
	switch {
	case r >= '！' && r <= '～':
		return r - '！' + '!'
	case r == '、':
		return '/'
	case r == '。':
		return '.'
	case r == '\u3000':
		return ' '
	}
	return r
}

func (a *App) lookUp(name string) *Key { return FindKey(a.Top().Keys(), name) }

// GlobalKey returns the global key with a name, or nil.
func (a *App) GlobalKey(name string) *Key { return FindKey(a.Global, name) }

// FindKey returns the key with a name, or nil.
func FindKey(keys []Key, name string) *Key {
	for i := range keys {
		if slices.Contains(keys[i].Names, name) {
			return &keys[i]
		}
	}
	return nil
}

// Perform runs a key's action, or shows why the key is unavailable.
func (a *App) Perform(k *Key) {
	if reason := k.WhyOff(); !reason.IsZero() {
		a.Notice = reason.In(a.Lang)
		return
	}
	k.Do()
}

// editing returns the top screen if its prompt is active, and otherwise nil.
func (a *App) editing() Editor {
	if e, ok := a.Top().(Editor); ok && e.Prompt().Active {
		return e
	}
	return nil
}

// maxCount bounds the count before a key.
const maxCount = 1_000_000

// digit appends a digit to the count and reports whether it did. A count cannot start
// with 0, and a digit that is an available key does not count.
func (a *App) digit(msg tea.KeyMsg) bool {
	_, counts := a.Top().(Counter)
	n, err := strconv.Atoi(msg.String())
	if !counts || err != nil || n == 0 && a.Count == 0 {
		return false
	}
	if k := a.lookUp(msg.String()); k != nil && k.WhyOff().IsZero() {
		return false
	}
	a.Count = min(a.Count*10+n, maxCount)
	return true
}

func (a *App) mouse(e tea.MouseMsg) {
	if a.tooSmall() {
		return
	}
	if d, ok := a.Top().(Dragger); ok && e.Action == tea.MouseActionMotion && e.Button == tea.MouseButtonLeft {
		d.Drag(e.X)
	}
	if e.Action != tea.MouseActionPress {
		return
	}
	switch e.Button {
	case tea.MouseButtonLeft:
		a.Top().Mouse(e.X, e.Y, 0)
	case tea.MouseButtonWheelUp:
		a.Top().Mouse(e.X, e.Y, -1)
	case tea.MouseButtonWheelDown:
		a.Top().Mouse(e.X, e.Y, 1)
	}
}

package screen

import (
	"slices"
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"
	"github.com/lockstep-sim/lockstep/base/slicex"
)

var pastedBreaks = strings.NewReplacer("\r\n", " ", "\r", " ", "\n", " ", "\t", " ")

// paste types text into the active prompt, or into one that its first character opens.
// Pasted text never runs the action of any other key.
func (a *App) paste(text string) {
	for _, r := range pastedBreaks.Replace(strings.Trim(ansi.Strip(text), "\r\n")) {
		if a.editing() == nil {
			if k := a.lookUp(string(r)); k == nil || !k.BeginsText {
				return
			}
		}
		a.key(tea.KeyPressMsg{Code: tea.KeyExtended, Text: string(r)})
		a.refit()
	}
}

func (a *App) key(msg tea.KeyPressMsg) {
	a.settle()
	a.Notice, a.problem = "", nil
	if k := a.lookUp(msg.String()); k != nil && k.Always {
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
	msg.Code, msg.Text = keycap(msg.Code), strings.Map(keycap, msg.Text)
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
	case r == '》':
		return '>'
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
	return slicex.FindPointer(keys, func(k *Key) bool { return slices.Contains(k.Names, name) })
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
func (a *App) digit(msg tea.KeyPressMsg) bool {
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

func (a *App) mouse(msg tea.MouseMsg) {
	if a.tooSmall() {
		return
	}
	e := msg.Mouse()
	switch msg.(type) {
	case tea.MouseMotionMsg:
		if d, ok := a.Top().(Dragger); ok && e.Button == tea.MouseLeft {
			d.Drag(e.X)
		}
	case tea.MouseClickMsg:
		if e.Button == tea.MouseLeft {
			a.Top().Mouse(e.X, e.Y, 0)
		}
	case tea.MouseWheelMsg:
		switch e.Button {
		case tea.MouseWheelUp:
			a.Top().Mouse(e.X, e.Y, -1)
		case tea.MouseWheelDown:
			a.Top().Mouse(e.X, e.Y, 1)
		}
	}
}

package screen

import (
	"cmp"
	"strings"
	"unicode"
	"unicode/utf8"

	"charm.land/bubbles/v2/textinput"
	tea "charm.land/bubbletea/v2"
	"github.com/rivo/uniseg"

	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

const defaultPromptLimit = 80

// Prompt is a line of input in the footer. The zero value is empty and ready to use.
type Prompt struct {
	Active bool
	Label  string // shown before the text; empty means "/"
	Limit  int    // the most characters of typed and pasted text; 0 means 80

	input  textinput.Model
	scroll int // cells of the text that are hidden on the left
}

// Value returns the text.
func (p *Prompt) Value() string { return p.input.Value() }

// SetValue replaces the text, and puts the cursor at its end.
func (p *Prompt) SetValue(text string) {
	p.input = textinput.New()
	p.input.SetVirtualCursor(false)        // draw shows the cursor
	p.input.KeyMap.Paste.SetEnabled(false) // ctrl+v would run a clipboard program; the terminal pastes instead
	p.input.Focus()
	p.input.SetValue(text)
}

// Edit applies a key to the text. The screen handles enter and escape itself.
func (p *Prompt) Edit(msg tea.KeyPressMsg) {
	if !p.input.Focused() { // the zero value
		p.SetValue("")
	}
	msg.Text = strings.Map(plainRune, msg.Text)
	p.input.CharLimit = p.limit()
	p.input, _ = p.input.Update(msg) // only a virtual cursor and ctrl+v return commands
}

func (p *Prompt) limit() int { return cmp.Or(p.Limit, defaultPromptLimit) }

// full reports whether further characters would be dropped.
func (p *Prompt) full() bool { return utf8.RuneCountInString(p.Value()) >= p.limit() }

// plainRune turns every space into a blank and drops the marks that reorder text.
// The text input drops control characters itself.
func plainRune(r rune) rune {
	switch {
	case unicode.IsSpace(r):
		return ' '
	case unicode.Is(unicode.Bidi_Control, r):
		return -1
	}
	return r
}

// draw writes the prompt and a right-aligned remark. A long text scrolls to keep the cursor in view.
// It does not use the text input's View, because a canvas takes no escape sequences.
func (p *Prompt) draw(a cells.Area, remark string) {
	left := a.Put(1, 0, cmp.Or(p.Label, "/"), looks.Accent|cells.Bold)
	right := a.PutRight(0, remark, looks.Dim) - 1
	field := a.Sub(left, 0, right-left, 1)

	text := p.Value() + " " // for the cursor at the end
	x, char := charAt(text, p.input.Position())
	p.scroll = min(p.scroll, x, cells.Width(text)-field.Width())
	p.scroll = max(p.scroll, x+cells.Width(char)-field.Width(), 0)
	field.Put(-p.scroll, 0, text, looks.Plain)
	field.Put(x-p.scroll, 0, char, cells.Reverse)
}

// charAt returns the visible character that contains or follows the nth rune of text, and its column.
func charAt(text string, n int) (x int, char string) {
	for chars := uniseg.NewGraphemes(text); chars.Next(); {
		width := cells.Width(chars.Str())
		n -= len(chars.Runes())
		if n < 0 && width > 0 {
			return x, chars.Str()
		}
		x += width
	}
	return x, " "
}

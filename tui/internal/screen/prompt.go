package screen

import (
	"cmp"
	"strings"
	"unicode"

	tea "github.com/charmbracelet/bubbletea"

	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// Prompt is a line of input in the footer.
type Prompt struct {
	Active bool
	Label  string // shown before the text; empty means "/"
	Limit  int    // the most characters of typed and pasted text; 0 means 80
	text   []rune
}

// Edit applies a key to the text. The screen handles enter and escape itself.
func (p *Prompt) Edit(msg tea.KeyMsg) {
	switch msg.Type {
	case tea.KeyBackspace:
		p.text = p.text[:max(len(p.text)-1, 0)]
	case tea.KeyCtrlU:
		p.text = nil
	case tea.KeyCtrlW:
		p.deleteWord()
	case tea.KeyRunes, tea.KeySpace:
		for _, r := range msg.Runes {
			if unicode.IsSpace(r) {
				r = ' '
			}
			if !unicode.In(r, unicode.Cc, unicode.Bidi_Control) && len(p.text) < cmp.Or(p.Limit, 80) {
				p.text = append(p.text, r)
			}
		}
	}
}

func (p *Prompt) deleteWord() {
	text := strings.TrimRight(p.Value(), " ")
	p.SetValue(text[:strings.LastIndexByte(text, ' ')+1])
}

// Value returns the text.
func (p *Prompt) Value() string { return string(p.text) }

// SetValue replaces the text.
func (p *Prompt) SetValue(text string) { p.text = []rune(text) }

// draw writes the prompt and a right-aligned remark. A long text shows its end.
func (p *Prompt) draw(a cells.Area, remark string) {
	label := cmp.Or(p.Label, "/")
	room := a.Width() - cells.Width(label) - cells.Width(remark) - 3
	text := p.text[len(p.text)-min(len(p.text), max(room, 0)):]
	for len(text) > 0 && cells.Width(string(text)) > room {
		text = text[1:]
	}
	x := a.Put(1, 0, label, looks.Accent|cells.Bold)
	x = a.Put(x, 0, string(text), looks.Plain)
	a.Put(x, 0, " ", cells.Reverse)
	a.PutRight(0, remark, looks.Dim)
}

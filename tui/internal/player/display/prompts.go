package display

import (
	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

var textName = i18n.New("name: ", "名称：")

// Prompt returns the line in which the user types: a dialog's, a variant's new name, or else the search's query.
func (d *State) Prompt() *screen.Prompt {
	if d.TypingInDialog() {
		return &d.dialog.Prompt
	}
	if d.naming.Active {
		return &d.naming
	}
	return &d.search.Prompt
}

// TypingInDialog reports whether the open dialog's prompt is active.
func (d *State) TypingInDialog() bool { return d.dialog != nil && d.dialog.Prompt.Active }

// ClosePrompts ends all typing.
func (d *State) ClosePrompts() { d.search.Active, d.naming.Active = false, false }

// Naming reports whether the user is typing a variant's name.
func (d *State) Naming() bool { return d.naming.Active }

// BeginNaming asks for a new name of the shown variant.
func (d *State) BeginNaming() {
	d.CloseDialog()
	d.naming = screen.Prompt{Active: true, Label: d.app.Text(textName)}
	d.naming.SetValue(d.cursor.Variant())
}

// EndNaming closes that prompt.
func (d *State) EndNaming() { d.naming.Active = false }

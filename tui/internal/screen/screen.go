// Package screen runs a stack of screens as a Bubble Tea model. It routes input to the
// top screen and draws the footer from that screen's keys, without knowing any
// particular screen.
package screen

import (
	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
)

// Screen is one view with its own state, keys and drawing. It may also implement the
// other interfaces of this package.
type Screen interface {
	// Keys returns the keys in force, in the order of the help.
	Keys() []Key
	// Draw draws on the whole terminal except for the last row, which is the footer.
	Draw(area cells.Area)
	// Mouse handles a left click (wheel = 0) or a turn of the wheel up (-1) or down (1).
	Mouse(x, y, wheel int)
}

// Editor is a screen with a prompt. An active prompt replaces the footer and takes
// the keys.
type Editor interface {
	Prompt() *Prompt
	// Type handles a key while the prompt is active.
	Type(tea.KeyPressMsg)
	// Remark returns the text beside the prompt, such as the number of hits.
	Remark() string
}

// Dragger is a screen that follows the mouse while its left button is down.
type Dragger interface {
	// Drag handles a move to column x.
	Drag(x int)
}

// Counter is a screen on which digits before a key set [App.Count].
type Counter interface {
	// CountHelp explains counts in the help.
	CountHelp() i18n.Text
}

// Worker is a base screen with background work. The work goes on under overlays.
type Worker interface {
	// Activate is called whenever the screen becomes the base.
	Activate()
	// Receive handles the results of commands passed to [App.Start].
	Receive(tea.Msg)
	// Status returns a progress message for the footer, or "".
	Status() string
}

// Translator is a screen that keeps state in the current language.
type Translator interface {
	// Translate is called after the language or the contents change, even if the screen is covered.
	Translate()
}

// Refitter is a screen whose position depends on its layout.
type Refitter interface {
	// Refit is called on the top screen after every key and message.
	Refit()
}

// Animator is a screen on which something can be in motion.
type Animator interface {
	// Settle completes the motion at once. It is called before each key and each event of the mouse.
	Settle()
}

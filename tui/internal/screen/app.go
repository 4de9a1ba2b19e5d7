package screen

import (
	tea "github.com/charmbracelet/bubbletea"

	"github.com/lockstep-sim/lockstep/tui/internal/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// The smallest terminal that can show a lesson.
const (
	minWidth  = 40
	minHeight = 12
)

// App is the state that all screens share. It implements tea.Model once the first
// screen has been pushed.
type App struct {
	Stack
	Library       catalog.Library
	Contents      catalog.Contents // in Lang
	Theme         *looks.Theme
	Lang          catalog.Lang
	Width, Height int // in cells; 0 until the terminal reports its size

	Notice string // shown in the footer until the next key
	Count  int    // the number typed before the current key, or 0

	// Global holds the keys of every screen. Set it before creating screens.
	Global []Key
	// OpenLesson pushes the screen that plays a lesson.
	OpenLesson func(id string)

	started []tea.Cmd
}

// NewApp returns an app without screens. An unknown language means English.
func NewApp(lib catalog.Library, theme *looks.Theme, lang catalog.Lang) *App {
	if lang != catalog.Chinese {
		lang = catalog.English
	}
	return &App{Library: lib, Contents: lib.Chapters(lang), Theme: theme, Lang: lang}
}

// Start runs cmd in the background after the current message has been handled.
func (a *App) Start(cmd tea.Cmd) { a.started = append(a.started, cmd) }

func (a *App) takeStarted() tea.Cmd {
	cmd := tea.Batch(a.started...)
	a.started = nil
	return cmd
}

// Quit ends the program.
func (a *App) Quit() { a.Start(tea.Quit) }

// SwitchLang shows all screens in the other language.
func (a *App) SwitchLang() {
	if a.Lang == catalog.English {
		a.Lang = catalog.Chinese
	} else {
		a.Lang = catalog.English
	}
	a.Contents = a.Library.Chapters(a.Lang)
	for _, l := range a.layers {
		if t, ok := l.screen.(Translator); ok {
			t.Translate()
		}
	}
}

// Init implements tea.Model.
func (a *App) Init() tea.Cmd { return a.takeStarted() }

// Update implements tea.Model.
func (a *App) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	switch msg := msg.(type) {
	case tea.WindowSizeMsg:
		a.Width, a.Height = msg.Width, msg.Height
	case tea.KeyMsg:
		a.keys(msg)
	case tea.MouseMsg:
		a.mouse(msg)
	default:
		if w, ok := a.Base().(Worker); ok {
			w.Receive(msg)
		}
	}
	a.refit()
	return a, a.takeStarted()
}

func (a *App) refit() {
	if r, ok := a.Top().(Refitter); ok {
		r.Refit()
	}
}

// View implements tea.Model.
func (a *App) View() string {
	if a.Width <= 0 || a.Height <= 0 {
		return ""
	}
	canvas := a.Theme.Canvas(a.Width, a.Height)
	if area := canvas.Area(); a.tooSmall() {
		a.drawTooSmall(area)
	} else {
		a.Top().Draw(area)
		a.drawFooter(area.Row(a.Height - 1))
	}
	return canvas.String(a.Theme.On)
}

func (a *App) tooSmall() bool { return a.Width < minWidth || a.Height < minHeight }

// drawTooSmall asks for a larger terminal.
func (a *App) drawTooSmall(area cells.Area) {
	text := txt.TooSmall.Format(a.Lang, minWidth, minHeight, a.Width, a.Height)
	for y, l := range cells.Wrap(cells.Line{{Text: text}}, area.Width()) {
		area.PutLine(0, y, l)
	}
}

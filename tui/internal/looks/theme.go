// Package looks defines the colours and signs of the interface, and renders the small
// elements that several screens share.
package looks

import (
	"io"
	"strings"

	"github.com/charmbracelet/lipgloss"
	"github.com/muesli/termenv"

	"github.com/lockstep-sim/lockstep/tui/internal/cells"
)

// The colour roles. A sign or a word always conveys the same, for terminals without
// colour.
const (
	Plain cells.Look = iota
	Dim
	Title
	Accent
	Good
	Doubtful
	Bad
	Store
	Mark
	Code
	Yours // a question, or a change that the user made
	numRoles
)

// Theme holds the signs and colours. It is immutable.
type Theme struct {
	Sign  Glyphs
	ASCII bool
	sgr   [numRoles * attributes]string
}

const attributes = 16 // combinations of bold, reverse, underline and faint

// NewTheme returns a theme. Without colour it uses only bold, reverse and underline.
func NewTheme(ascii, color bool, background Background) *Theme {
	t := &Theme{Sign: unicodeGlyphs, ASCII: ascii}
	if ascii {
		t.Sign = asciiGlyphs
	}
	r := lipgloss.NewRenderer(io.Discard)
	r.SetColorProfile(termenv.ANSI)
	styles := plainStyles(r)
	if color {
		styles = colorStyles(r, background)
	}
	for role, style := range styles {
		for attr := range attributes {
			t.sgr[role*attributes+attr] = sequence(style, cells.Look(attr)<<8, color)
		}
	}
	return t
}

// colorStyles uses the terminal's own sixteen colours. For legibility it avoids blue on a
// dark background, and yellow and the bright colours on a light one. On an unknown one, red
// and magenta are bright: those can be read on both, while the normal ones sink into black.
func colorStyles(r *lipgloss.Renderer, background Background) [numRoles]lipgloss.Style {
	color := func(unknown, dark, light lipgloss.ANSIColor) lipgloss.Style {
		return r.NewStyle().Foreground([...]lipgloss.ANSIColor{
			BackgroundUnknown: unknown, BackgroundDark: dark, BackgroundLight: light,
		}[background])
	}
	return [numRoles]lipgloss.Style{
		Plain:    r.NewStyle(),
		Dim:      r.NewStyle().Faint(true),
		Title:    r.NewStyle().Bold(true),
		Accent:   color(6, 14, 4),
		Good:     color(2, 10, 2),
		Doubtful: color(13, 11, 5).Bold(true),
		Bad:      color(9, 9, 1).Bold(true),
		Store:    color(6, 14, 4),
		Mark:     color(6, 13, 4),
		Yours:    color(13, 11, 5),
		Code:     color(6, 6, 6),
	}
}

func plainStyles(r *lipgloss.Renderer) [numRoles]lipgloss.Style {
	bold, none := r.NewStyle().Bold(true), r.NewStyle()
	return [numRoles]lipgloss.Style{
		Plain: none, Dim: none, Title: bold, Accent: bold, Good: none, Doubtful: bold,
		Bad: bold, Store: none, Mark: none, Yours: bold, Code: r.NewStyle().Underline(true),
	}
}

// sequence returns the escape sequence that turns on a style with extra attributes.
func sequence(style lipgloss.Style, attr cells.Look, color bool) string {
	if attr&cells.Bold != 0 {
		style = style.Bold(true)
	}
	if attr&cells.Reverse != 0 {
		style = style.Reverse(true)
	}
	if attr&cells.Underline != 0 {
		style = style.Underline(true)
	}
	if attr&cells.Faint != 0 && color {
		style = style.Faint(true)
	}
	on, _, _ := strings.Cut(style.Render("x"), "x")
	return on
}

// On returns the escape sequence that turns on a look.
func (t *Theme) On(l cells.Look) string {
	return t.sgr[int(l.Role())*attributes+int(l>>8)]
}

// Canvas returns an empty canvas, which replaces non-ASCII signs if the theme asks for it.
func (t *Theme) Canvas(width, height int) *cells.Canvas {
	if t.ASCII {
		return cells.NewCanvas(width, height, plainASCII)
	}
	return cells.NewCanvas(width, height, nil)
}

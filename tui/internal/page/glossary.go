package page

import (
	"slices"

	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// GlossaryKey returns the key that opens and closes the glossary.
func GlossaryKey(app *screen.App) screen.Key {
	g := &glossary{app: app}
	return screen.Key{
		Names: []string{"K"}, Help: txt.New("the glossary", "术语表"),
		Do:    func() { toggle(app, "glossary", g) },
		Hints: []screen.Hint{{Text: txt.New("glossary", "术语")}},
	}
}

type glossary struct {
	app   *screen.App
	cache cache
}

func (g *glossary) heading() string { return txt.GlossaryTitle.In(g.app.Lang) }

func (g *glossary) document() document {
	return g.cache.get(string(g.app.Lang), g.app.TextWidth(), g.sections)
}

func (g *glossary) sections(width int) []section {
	var out []section
	for i, term := range g.app.Library.Glossary(g.app.Lang) {
		lines := g.app.Theme.Markdown("## "+term.Name+"\n\n"+term.Text, width)
		if i > 0 {
			lines = slices.Insert(lines, 0, nil)
		}
		out = append(out, section{term.ID, lines})
	}
	return out
}

package app_test

import (
	"testing"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/extras"
	"github.com/lockstep-sim/lockstep/tui"
	"github.com/lockstep-sim/lockstep/tui/internal/app"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func TestSearch_enterOpensTheAnswer(t *testing.T) {
	for query, want := range map[string]string{
		"What is the herd effect, and how do you avoid it?": "It's when one release wakes every waiter",
		"what is a distributed lock":                        "glossary",
		"redis/2":                                           "3/7",
	} {
		a := app.NewApp(t.Context(), extras.Content(nil), tui.Options{Lang: i18n.English})
		screentest.Resize(a, 80, 24)
		screentest.Press(a, "/")
		a.Update(tea.PasteMsg{Content: query})
		screentest.Press(a, "enter")
		screentest.WantSeen(t, a, want)
		screentest.Press(a, "q")
		screentest.WantSeen(t, a, "found: ")
	}
}

package textscreen

import (
	"fmt"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

// crowded is a screen with eight keys, seven of them for the first page, and six wide signs.
type crowded struct{ reader }

func (c crowded) Keys() []screen.Key {
	var keys []screen.Key
	for name := range strings.FieldsSeq("enter right v d w b q") {
		keys = append(keys, screen.Key{Names: []string{name}, Help: i18n.Same("all about " + name), First: i18n.Same("first about " + name)})
	}
	keys[1].Hints = []screen.Hint{{Keys: []string{"left", "right"}}}
	return append(keys, screen.Key{Names: []string{"left"}, Help: i18n.Same("a rare key")}, HelpKey(c.app))
}

func (crowded) Legend() (signs []looks.Meaning, footnote i18n.Text) {
	for i := range 6 {
		signs = append(signs, looks.Meaning{Sign: "━━━━━━", Text: i18n.Same(fmt.Sprint("sign ", i+1))})
	}
	return signs, footnote
}

func TestHelp_firstPageThenAll(t *testing.T) {
	a := start(80, 24)
	a.Global = append(a.Global, HelpKey(a))
	a.Push(crowded{reader{app: a}})
	screentest.Press(a, "?")
	screentest.WantSeen(t, a, "enter   first about enter", "← →     first about right", "━━━━━━  sign 5", "? all keys and signs")
	for _, text := range []string{"a rare key", "sign 6", "▼", "scroll"} {
		if seen := screentest.Seen(a); strings.Contains(seen, text) {
			t.Errorf("%q is on the first page:\n%s", text, seen)
		}
	}
	screentest.Press(a, "?")
	screentest.WantSeen(t, a, "all about enter", "a rare key", "━━━━━━ sign 6")
	if strings.Contains(screentest.Seen(a), "changed") {
		t.Error("the help speaks of earlier releases")
	}
	screentest.Press(a, "?")
	if _, ok := a.Top().(crowded); !ok {
		t.Errorf("a third ? leads to:\n%s", screentest.Seen(a))
	}
}

func TestHelp_firstPageSearchesAll(t *testing.T) {
	a := start(80, 24)
	a.Global = append(a.Global, HelpKey(a))
	a.Push(crowded{reader{app: a}})
	screentest.Press(a, "?", "/rare")
	screentest.WantSeen(t, a, "a rare key", "1/1")
}

func TestHelp_withoutFirstPage(t *testing.T) {
	a := start(80, 24)
	a.Global = append(a.Global, HelpKey(a))
	screentest.Press(a, "?")
	screentest.WantSeen(t, a, "read the lesson")
}

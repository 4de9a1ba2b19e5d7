package screen_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
	"github.com/lockstep-sim/lockstep/tui/internal/textscreen"
)

// sample is a screen that shows its name and logs the calls it gets as a worker.
type sample struct {
	name string
	keys []screen.Key
	log  []string
}

func (s *sample) Keys() []screen.Key   { return s.keys }
func (s *sample) Draw(area cells.Area) { area.Put(0, 0, s.name, looks.Plain) }
func (s *sample) Mouse(_, _, _ int)    {}
func (s *sample) Activate()            { s.log = append(s.log, "active") }
func (s *sample) Receive(msg tea.Msg)  { s.log = append(s.log, fmt.Sprint(msg)) }
func (s *sample) Status() string       { return "" }

func TestKey_oneDeclaration(t *testing.T) {
	a, pressed := screentest.NewApp(screentest.Only(&screentest.Fixtures{}), 80, 24), 0
	var reason i18n.Text
	a.Push(&sample{keys: []screen.Key{textscreen.HelpKey(a), {
		Names: []string{"x", "y"}, Help: i18n.New("ring the bell", "摇铃"),
		Do: func() { pressed++ }, Off: func() i18n.Text { return reason },
		Hints: []screen.Hint{{Rank: 1, Text: i18n.New("ring", "铃")}},
	}}})
	screentest.Press(a, "x", "y")
	screentest.WantSeen(t, a, "x ring")
	reason = i18n.New("it is night", "夜深了")
	if strings.Contains(screentest.Seen(a), "x ring") {
		t.Error("an unavailable key has a hint")
	}
	screentest.Press(a, "x")
	screentest.WantSeen(t, a, "it is night")
	screentest.Press(a, "?")
	screentest.WantSeen(t, a, "x y         ring the bell (it is night)")
	if pressed != 2 {
		t.Errorf("the action ran %d times, want 2", pressed)
	}
}

func TestStack_overlaysBelongToTheirBase(t *testing.T) {
	a, first := screentest.NewApp(screentest.Only(&screentest.Fixtures{}), 80, 24), &sample{name: "first"}
	toggle := func(name, shows string) { a.Toggle(name, func() screen.Screen { return &sample{name: shows} }) }
	a.Push(first)
	toggle("help", "help 1")
	toggle("menu", "menu")
	toggle("help", "help 2")
	screentest.WantSeen(t, a, "help 1")
	a.Update("under overlay")
	a.Push(&sample{name: "second"})
	a.Update("under base")
	toggle("help", "help 3")
	screentest.WantSeen(t, a, "help 3")
	a.CloseOverlays()
	screentest.WantSeen(t, a, "second")
	a.Pop()
	toggle("help", "help 4")
	a.Pop()
	screentest.WantSeen(t, a, "first")
	if want := []string{"active", "under overlay", "active"}; !slices.Equal(first.log, want) {
		t.Errorf("got %q, want %q", first.log, want)
	}
}

package player

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/internal/dev/golden"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func TestLoading_golden(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		lab := &gatedLab{fakeLab: fakeLab{saves: make(chan error, 1)}}
		s := &session{overList(t, withLab(lab), 80, 24), t, make(chan tea.Msg, 100)}
		var frames strings.Builder
		record := func(name string) {
			s.wait(2 * time.Second)
			fmt.Fprintf(&frames, "== %s\n%s\n", name, screentest.Seen(s))
		}
		s.open(catalog.Link{})
		s.press("5 l v")
		record("a slow variant")
		s.press("esc")
		record("cancelled")
		lab.saves <- errors.New("mine.scn:3:1: unknown store")
		record("saved with an error")
		lab.saves <- nil
		record("saved again")
		golden.Check(t, "testdata/loading.golden", frames.String())
	})
}

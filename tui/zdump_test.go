package tui_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/course/library"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/figure"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
)

func TestZDump(t *testing.T) {
	lib := library.New(nil)
	for _, s := range strings.Fields(os.Getenv("L")) {
		m, err := lib.Material(t.Context(), catalog.Contents(lib.Chapters("en")).Resolve(s))
		if err != nil {
			t.Error(err)
			continue
		}
		for n, r := range m.Duel.Rounds {
			p := r.Positions[r.Shown]
			run := runscreen.Prepare(p.Recording, timeline.New(p.Recording.Trace), lib.Source)
			th := looks.NewTheme(false, 0, 0)
			f := figure.New(run.Layout, figure.Options{Theme: th, Lang: "en", Width: 80, Density:figure.Spaced}); if f.Height()>12{o:=figure.Options{Theme:th,Lang:"en",Width:80};o.Spare=max(0,12-figure.Height(run.Layout,o));f=figure.New(run.Layout,o)}
			c := cells.NewCanvas(80, f.Height(),func(s string)string{return s})
			f.Draw(c.Area(), figure.Cursor{Step: 1e6})
			fmt.Println("##", s, n)
			fmt.Println(c.String(func(cells.Look)string{return ""}))
		}
	}
}

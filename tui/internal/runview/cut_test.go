package runview

import (
	"slices"
	"testing"

	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

func TestWithCut_freeRows(t *testing.T) {
	step := cells.Line{{Text: "7 B: SELECT quantity FOR UPDATE NOWAIT"}}
	why := cells.Line{{Text: "✗ too late"}}
	for _, c := range []struct {
		name   string
		cut    []cells.Line
		height int
		want   []string
	}{
		{"nothing was cut", nil, 5, []string{"told"}},
		{"no row is free", []cells.Line{step}, 1, []string{"told"}},
		{"all fits", []cells.Line{step, why}, 5, []string{"told", "", "7 B: SELECT quantity", "FOR UPDATE NOWAIT", "✗ too late"}},
		{"the end fits", []cells.Line{step, why}, 3, []string{"told", "…FOR UPDATE NOWAIT", "✗ too late"}},
		{"the last one fits", []cells.Line{step, why}, 2, []string{"told", "✗ too late"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := &scene{View: View{Theme: looks.NewTheme(false, false, 0)}, cut: c.cut}
			var got []string
			for _, l := range s.withCut(content{lines: []cells.Line{{{Text: "told"}}}}, 22, c.height).lines {
				got = append(got, l.Text())
			}
			if !slices.Equal(got, c.want) {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

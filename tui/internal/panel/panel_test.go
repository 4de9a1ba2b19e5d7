package panel

import (
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

func TestPanel_tooLow(t *testing.T) {
	theme, clicked := looks.NewTheme(true, looks.NoColor, looks.BackgroundUnknown), ""
	for _, c := range []struct {
		height, scroll int
		chosen, want   string
	}{
		{5, 0, "", "- T ------|| a| b| c"},
		{4, 0, "", "- T ------| a| b| c"},
		{3, 0, "", "- T ------| a| b"},
		{3, 9, "", "- T ------| b| c"},
		{3, 0, "c", "- T ------| b| c"},
	} {
		p := New(theme, 20, "T", looks.Plain)
		for _, text := range []string{"a", "b", "c"} {
			p.Item(nil, cells.Line{{Text: text}}, text == c.chosen, func(int) { clicked = text })
		}
		canvas := theme.Canvas(20, c.height)
		p.Draw(canvas.Area(), c.scroll)
		rows := strings.Split(ansi.Strip(canvas.String(theme.On)), "\n")
		if strings.ContainsAny(rows[0], "^v") != (c.height == 3) {
			t.Errorf("%+v: the title is %q", c, rows[0])
		}
		rows[0] = rows[0][:10]
		p.Click(cells.NewRect(0, 0, 20, c.height), c.scroll, 1, c.height-1)
		if got := strings.Join(rows, "|"); got != c.want || clicked != got[len(got)-1:] {
			t.Errorf("%+v: got %q, and a click on the last row chose %q", c, got, clicked)
		}
	}
}

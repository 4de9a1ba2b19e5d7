package workshop

import (
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	st "github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func TestWatch(t *testing.T) {
	for _, lang := range []i18n.Lang{i18n.English, i18n.Chinese} {
		app, below, _ := start(t, "30", 80, 24)
		app.Lang = lang
		Watch(app)
		st.Finish(app, app.Init())
		p := app.Top().(*presenter)
		presses, compared := 0, map[int]bool{}
		for ; app.Top() != below && presses <= 50; presses++ {
			t.Log("\n" + st.Seen(app))
			if p.question() != nil {
				t.Fatalf("slide %d asks a question", p.at)
			}
			if s := p.slide(); s.ends && len(s.stage.variants) == 2 {
				compared[s.part] = true
			}
			st.Press(app, "enter")
		}
		if presses > 50 || len(compared) != 6 {
			t.Errorf("%v: %d presses lead through %d comparisons", lang, presses, len(compared))
		}
	}
}

package player

import (
	"github.com/lockstep-sim/lockstep/tui/internal/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/page"
	"github.com/lockstep-sim/lockstep/tui/internal/runview"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// View returns what the player shows. Its Run is nil until one is loaded.
func (p *Player) View() runview.View {
	v := runview.View{
		Theme: p.app.Theme, Settings: p.settings, Lang: p.app.Lang, Width: p.app.Width, Height: p.app.Height,
		Lesson: p.lesson, Variant: p.variant, Run: p.run, Cursor: p.step, Hits: p.search.Hits,
		VariantKey: variantKey, TextKey: page.LessonKeyName,
	}
	if p.playing {
		v.Playing = p.speedText()
	}
	return v
}

func (p *Player) frame() *runview.Frame { return p.View().Frame() }

// Draw implements [screen.Screen].
func (p *Player) Draw(area cells.Area) {
	if p.run == nil {
		p.drawWaiting(area)
		return
	}
	f := p.frame()
	f.Draw(area)
	p.overflow = f.Overflow()
}

// drawWaiting says that the run is loading, or why loading failed.
func (p *Player) drawWaiting(area cells.Area) {
	area.Fill(0, 0, area.Width(), p.app.Theme.Sign.Rule, looks.Dim)
	area.Put(1, 0, " "+p.app.Theme.Fit(p.lesson.Title, area.Width()-4)+" ", looks.Title)
	line := cells.Line{{Text: txt.Opening.In(p.app.Lang), Look: looks.Dim}}
	if p.err != nil {
		line = cells.Line{{Text: p.app.Theme.Sign.No + " " + p.err.Error(), Look: looks.Bad}}
	}
	body := area.Sub(2, 2, area.Width()-4, area.Height()-3)
	for y, l := range cells.Wrap(line, body.Width()) {
		body.PutLine(0, y, l)
	}
}

// endHint suggests the next variant at a run's last step, provided the hint for the
// summary still fits beside it.
func (p *Player) endHint(room int) cells.Line {
	if p.run == nil || !p.atLastStep() {
		return nil
	}
	next := catalog.VariantAfter(p.lesson, p.want, 1)
	sign, look := p.app.Theme.Verdict(next.Verdict)
	line := cells.Line{
		{Text: variantKey + " ", Look: looks.Accent | cells.Bold},
		{Text: txt.HintNow.In(p.app.Lang) + " ", Look: cells.Bold},
		{Text: next.Name + " " + sign, Look: look | cells.Bold},
	}
	summary := p.app.HintLine(txt.HintSummary, forwardKey)
	if line.Width()+summary.Width()+2*screen.HintGap > room {
		return nil
	}
	return line
}

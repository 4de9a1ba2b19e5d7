package workshop

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/sentence"
	"github.com/lockstep-sim/lockstep/tui/internal/card"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
)

// slideWidth is the longest line of a slide of text, in cells.
const slideWidth = 80

// Draw implements [screen.Screen].
func (p *presenter) Draw(area cells.Area) {
	p.fitPages()
	switch {
	case p.show == nil:
		area.Sub(2, 1, area.Width()-4, area.Height()-2).PutLines(0, 0, p.app.Waiting(p.err))
	case p.blank:
	case p.showsRun():
		p.view().Frame().Draw(area)
	default:
		p.drawText(area)
	}
}

func (p *presenter) showsRun() bool { return p.slide().stage != nil && !p.notes }

// nextPage returns the first row of the slide's next page, if it has one.
func (p *presenter) nextPage() (row int, ok bool) {
	if p.showsRun() {
		f := p.view().Frame()
		return f.Page.Above + f.Page.Rows(), f.ReadsOn()
	}
	row = p.scroll() + p.app.TextRows()
	return row, row < len(p.text())
}

// view returns the run of the slide as the player would show it to an audience.
func (p *presenter) view() *runscreen.View {
	s := p.slide()
	part := &p.show.Parts[s.part]
	if s.puzzle != nil {
		return p.puzzleView(part)
	}
	v := &runscreen.View{
		Theme: p.app.Theme, Lang: p.show.Lang, Width: p.app.Width, Height: p.app.Height, Cache: &s.stage.layouts,
		Lesson: part.Lesson, MainVariants: slices.Clone(s.stage.variants),
		Step: s.waypoint.Step, Follows: s.opens && s.run > 0,
		Question: s.waypoint.Asks, Voting: true, Guesses: map[int]int{}, Presenting: true,
		Settings: runscreen.Settings{Messages: part.Lesson.Messages, Scroll: p.scroll()},
	}
	for i := range v.MainVariants {
		v.MainVariants[i].Hidden = !s.ends
	}
	v.Shown = v.MainVariants[s.run]
	if s.covered {
		v.Lesson.Title = part.Cover
	}
	var asks []catalog.Prediction
	if s.task > 0 {
		q := &part.Questions[s.task-1]
		title, scene := part.Title, q.Scene
		if part.Kind == agenda.Room && !s.sheet {
			title, scene = i18n.New("Let us vote", "一起投票").In(v.Lang), ""
		}
		v.Lesson.Title = fmt.Sprintf("%s  %d/%d", title, s.task, len(part.Questions))
		v.Setting, asks = strings.TrimSpace(scene+sentence.Gap(v.Lang)+q.Setting), q.Run.Asks
	} else {
		asks = part.Runs[s.run].Asks
	}
	for _, q := range asks {
		v.Guesses[q.Event] = p.guess()
	}
	if p.question() != nil {
		v.Choose = p.choose
	}
	if s.duelSlide != nil {
		p.showDuelSlide(v)
	}
	if s.ends {
		v.End = &runscreen.End{Lesson: true, Title: i18n.New("What to remember", "本课要点").In(v.Lang)}
		if last := &part.Runs[s.run]; last.Steps != "" && catalog.TextIn(last.Recording, v.Lang).Summary == "" {
			v.End.Title = last.Label // the card then reports on that run alone
		}
	}
	return v
}

// showDuelSlide makes a view show a duel's slide.
func (p *presenter) showDuelSlide(v *runscreen.View) {
	s := p.slide()
	d, first := p.duel()
	run := runscreen.DuelRun{Activities: s.stage.activities, RoundName: s.duelSlide.Round, Position: s.duelSlide.Position}
	if s.duelSlide.Screen.Kind == route.KindWhy {
		v.ShowDuelRun(&run)
		v.Step, v.Future = s.duelSlide.Step, run.HasDial() && v.Colors != looks.NoColor
		return
	}
	b := &runscreen.StaticScreen{DuelRun: run, Screen: &s.duelSlide.Screen, Tried: map[int]bool{}}
	tried := p.chosen[first+d.Vote]
	for i := range b.Patches {
		b.Tried[i] = slices.Contains(tried, i) || !d.Undecided(p.at-first)
	}
	v.ShowStaticScreen(b)
	if p.question() == nil || !v.Shows(route.KindDial) {
		return
	}
	var texts []string
	for i, o := range d.Options {
		texts = append(texts, o.Label.In(v.Lang))
		if slices.Contains(tried, i) && !o.Right {
			texts[i] += " " + v.Sign.No
		}
	}
	v.Dialog = card.New(v.Theme, v.CardWidth(), looks.Yours, b.Round().Dial.In(v.Lang)+" "+v.Sign.Ellipsis)
	v.Dialog.Name = agenda.Letter
	v.Dialog.Choices(texts, 0, p.choose)
}

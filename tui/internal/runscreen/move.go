package runscreen

import (
	"strconv"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/tui/internal/card"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

var (
	textYourMove = i18n.New("Your move", "该你出招了")
	textMoveTab  = i18n.New("your move", "你来出招")
	textTried    = i18n.New("tried: %s", "已试过：%s")
)

// moveCardRows is the height of a card with two lines of text, an empty one and the options.
const moveCardRows = 6

// Move is the state of a move: the run without it while the user chooses, and then the run with it.
type Move struct {
	*catalog.Game
	Chosen  int    // the index of the selected option
	Tried   []bool // by option
	Struck  bool   // the chosen option's run is shown
	Step    int    // of that run
	Playing bool   // that run plays by itself

	baselines, runs []*Prepared // by option
}

// PrepareMove prepares all runs of a move.
func PrepareMove(g *catalog.Game, source func(file string) (string, error)) Move {
	m := Move{Game: g, Tried: make([]bool, len(g.Options))}
	baselines := map[*catalog.Recording]*Prepared{}
	for _, o := range g.Options {
		if baselines[o.Baseline] == nil {
			base := Prepare(o.Baseline, timeline.New(o.Baseline.Trace), source)
			if g.HideCauses && base.Scene != nil {
				base.Scene.Watches = nil // the figure leaves out the gauge
			}
			baselines[o.Baseline] = base
		}
		m.baselines = append(m.baselines, baselines[o.Baseline])
		m.runs = append(m.runs, Prepare(o.Recording, timeline.New(o.Recording.Trace).AsChanged(), source))
	}
	return m
}

// OnRoute returns the move as package route takes it.
func (m *Move) OnRoute() route.Game {
	g := route.Game{Game: m.Game}
	for _, run := range m.runs {
		g.Signs = append(g.Signs, run.Signs)
	}
	return g
}

// FirstStep returns the step of the chosen option's run at which the move strikes.
func (m *Move) FirstStep() int {
	return max(m.runs[m.Chosen].Trace.StepBefore(int64(m.Options[m.Chosen].Place.From)), 1)
}

// LastStep returns the step of the chosen option's run at which the verdict shows.
func (m *Move) LastStep() int { return m.runs[m.Chosen].Trace.Len() }

// Run returns the chosen option's run.
func (m *Move) Run() *Prepared { return m.runs[m.Chosen] }

func (m *Move) atVerdict() bool { return m.Struck && m.Step == m.LastStep() }

// ShowMove makes the view show a move in place of its variant.
func (v *View) ShowMove(m *Move, choose func(option int)) {
	v.Shown = Variant{Variant: catalog.Variant{Name: m.Name, Label: v.tr(textMoveTab)}, Run: m.runs[m.Chosen], Hidden: true}
	v.Move, v.Step, v.Choose, v.Pointer = m, m.Step, choose, 0
	v.Settings, v.Follows, v.Future, v.Guesses, v.Hits = Settings{Scroll: v.Scroll}, false, false, nil, nil
	if !m.Struck {
		v.Shown.Run, v.Pointer = m.baselines[m.Chosen], m.Chosen+1
		v.Step = v.Shown.Run.Trace.Len()
	}
}

// moveCard returns the options, the verdict, or a step between the two.
func (v *View) moveCard(width int) *card.Card {
	m := v.Move
	o, title := &m.Options[m.Chosen], v.tr(m.Title(m.Chosen))
	look, text := looks.Yours, o.Why.In(v.Lang)
	switch {
	case !m.Struck:
		title, text = v.tr(textYourMove), m.Given.In(v.Lang)
	case m.Playing:
		title, text = v.tr(textYourMove), v.Sign.Play+" "+o.Label.In(v.Lang)
	case !m.atVerdict():
		return v.story(width)
	case v.Voting:
		title = v.Sign.Yes + " " + v.choiceName(m.Chosen) + ") " + o.Label.In(v.Lang)
	case o.Wins:
		title = v.Sign.Yes + " " + title
	case m.Winnable():
		look = looks.Title
	default:
		look = looks.Good
	}
	c := card.New(v.Theme, width, look, title)
	if goal := v.moveGoal(); !v.goalFitsAbove() {
		c.Say(goal.Text, goal.Look)
	}
	if lines := cells.Wrap(cells.Line{{Text: text}}, c.Measure()); m.Struck {
		c.Add(lines...)
	} else {
		c.Extra(lines...) // a small screen keeps the goal and the options
	}
	if m.Playing || m.Struck && o.Wins {
		return c
	}
	c.Gap()
	c.Name = v.choiceName
	c.Choices(slicex.Map(m.Options, func(o catalog.Outcome) string { return o.Label.In(v.Lang) }), v.Pointer, v.Choose)
	c.Foot = v.triedOptions()
	return c
}

func (v *View) triedOptions() cells.Line {
	var numbers []string
	for i, tried := range v.Move.Tried {
		if tried {
			numbers = append(numbers, strconv.Itoa(i+1))
		}
	}
	if numbers == nil {
		return nil
	}
	return cells.Line{{Text: v.tr(textTried, strings.Join(numbers, " ")), Look: looks.Dim}}
}

// moveGoal returns the goal or, at the verdict, the result. It takes the headline's place.
func (v *View) moveGoal() cells.Span {
	m := v.Move
	text, look := m.Goal, looks.Yours
	if o := &m.Options[m.Chosen]; m.atVerdict() && o.Wins {
		text, look = o.Result, looks.Bad
	} else if m.atVerdict() {
		text, look = o.Result, looks.Good
	}
	return cells.Span{Text: text.In(v.Lang), Look: look | cells.Bold}
}

func (v *View) goalFitsAbove() bool {
	return v.HasFigure() && cells.Width(v.moveGoal().Text) <= v.mainWidth()-2*margin
}

func (v *View) drawGoal(a cells.Area, y int) {
	if v.goalFitsAbove() {
		a.PutLine(margin, y, cells.Line{v.moveGoal()})
	}
}

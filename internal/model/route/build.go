package route

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
)

// The labels of edges.
var (
	labelGoOn        = i18n.New("go on", "继续")
	labelShow        = i18n.New("just show me", "直接看")
	labelNext        = i18n.New("next: %s", "接下来：%s")
	labelNextVariant = i18n.New("next variant", "下一个变体")
	labelMove        = i18n.New("your move", "你来出招")
	labelRematch     = i18n.New("now attack the fix", "再攻击改过的锁")
	labelTryAgain    = i18n.New("try again", "再试一次")
	labelEnding      = i18n.New("what to remember", "本课要点")
	labelSummary     = i18n.New("summary", "小结")
	labelBackTo      = i18n.New("back to %s", "回到 %s")
	labelUnchanged   = i18n.New("back to the lesson", "回到本课")
	labelAgain       = i18n.New("start again", "从头再看")
)

// Plan holds all that a graph is made from. A view that loads on demand may leave out runs and
// games. Each then gets only its first screen, and the view builds the graph again before it goes there.
type Plan struct {
	Route       []string          // the narrated variants; see [Of]
	Material    *catalog.Material // nil if the lesson has none, or it is not loaded
	Legs        []Leg
	Variants    []Variant       // all of the lesson, also those off the route
	Games       map[string]Game // by the name of the move
	NoQuestions bool
	StandsAlone bool // it is a user's file or a library's recording, which ends with a summary
}

// Variant is a variant of a [Plan].
type Variant struct {
	Name  string
	Label i18n.Text
	Run   *Run // nil until it is loaded
}

// Run is a recording with the [Signs] of its scene. Without signs, the scene may be nil.
type Run struct {
	Recorded
	Scene *scene.Run
	Signs []layout.First
}

// Game is a move with the [Signs] of each option's run.
type Game struct {
	*catalog.Game
	Signs [][]layout.First
}

// part is a group of linked screens, with the loose ends by which it is joined to its neighbours.
type part struct {
	screens []*Screen
	enter   Edge   // leads into it from the part before
	reenter Way    // leads into it from the part after
	onward  []*Way // continue with the way to the part after
	back    []*Way // continue with the way to the part before
}

func (p *part) join(back, onward Way) {
	for _, way := range p.back {
		*way = append(*way, back...)
	}
	for _, way := range p.onward {
		*way = append(*way, onward...)
	}
}

// Graph lays out the screens of a plan.
func (p *Plan) Graph() *Graph {
	if p.Legs == nil {
		return p.graph()
	}
	parts := append(p.legParts(), p.endingPart())
	g := &Graph{Start: parts[0].enter.To, Moves: map[string]ID{}}
	backFrom := func(leg int) Way {
		if leg <= 0 {
			return nil
		}
		return parts[leg-1].reenter
	}
	onwardFrom := func(leg int, variant string) Way {
		if leg < 0 || leg == len(p.Legs)-1 {
			return append(p.catchUp(variant), parts[len(p.Legs)].enter)
		}
		return Way{parts[leg+1].enter}
	}
	add := func(part *part, back, onward Way) {
		part.join(back, onward)
		g.Screens = append(g.Screens, part.screens...)
	}
	for i, leg := range p.Legs {
		onward := onwardFrom(i, leg.Name())
		if leg.Move != nil {
			g.Moves[leg.Name()] = parts[i].enter.To
			last := &onward[len(onward)-1] // the variant after a move is the one that it has shown
			last.Label, last.Short = labelGoOn, i18n.Text{}
		}
		add(parts[i], backFrom(i), onward)
	}
	add(parts[len(p.Legs)], backFrom(len(p.Legs)), Way{{To: g.Start, Label: labelAgain}})
	for _, v := range p.Variants {
		if g.Screen(wholeID(v.Name)) == nil {
			leg := slices.IndexFunc(p.Legs, func(l Leg) bool { return l.Move == nil && l.Variant == v.Name })
			add(p.wholePart(v), backFrom(leg), onwardFrom(leg, v.Name))
		}
	}
	return g
}

// legParts returns a part for each leg.
func (p *Plan) legParts() (parts []*part) {
	var earlier []*Run
	for _, leg := range p.Legs {
		if leg.Move != nil {
			parts = append(parts, movePart(leg.Move, p.Games[leg.Name()]))
			continue
		}
		v := p.variant(leg.Variant)
		if len(earlier) == 0 {
			parts = append(parts, p.wholePart(v))
		} else {
			parts = append(parts, p.followingPart(v, earlier, leg.Introduced))
		}
		earlier = append(earlier, v.Run)
	}
	return parts
}

func (p *Plan) endingPart() *part {
	s, label := &Screen{ID: Ending, Kind: KindEnding}, labelEnding
	for _, leg := range p.Legs {
		if leg.Move == nil {
			s.Variant = leg.Variant
		}
	}
	if p.StandsAlone {
		label = labelSummary
	}
	return chain([]*Screen{s}, Edge{Label: label})
}

// catchUp returns an edge to each variant of the route but one, for a reader who has left it out.
// The ending speaks of them all.
func (p *Plan) catchUp(except string) (way Way) {
	for _, leg := range p.Legs {
		if leg.Move == nil && leg.Variant != except {
			e := announce(p.variant(leg.Variant))
			e.To = wholeID(leg.Variant)
			e.Unless = []ID{e.To}
			way = append(way, e)
		}
	}
	return way
}

func (p *Plan) variant(name string) Variant {
	for _, v := range p.Variants {
		if v.Name == name {
			return v
		}
	}
	return Variant{Name: name, Label: i18n.Same(name)}
}

// Extra returns the screens of a loaded run that is no variant of the plan, such as one that the reader
// has changed. They can be appended to the graph's. Its summary leads back to the variant origin.
func (p *Plan) Extra(v Variant, origin string) []*Screen {
	told := p.wholePart(v)
	summary := &Screen{
		Kind: KindSummary, Variant: v.Name, Step: v.Run.Timeline.Len() + 1, Back: told.reenter,
		Next: Way{{To: wholeID(origin), Label: labelBackTo.With(p.variant(origin).Label), Short: labelUnchanged}},
	}
	summary.ID = screenID(v.Name, false, len(told.screens))
	told.join(nil, Way{{To: summary.ID, Label: labelSummary}})
	return append(told.screens, summary)
}

// chain links screens in a row. The edge enter gets the first one as its target.
func chain(screens []*Screen, enter Edge) *part {
	for i, s := range screens[1:] {
		before := screens[i]
		before.Next, s.Back = Way{{To: s.ID, Label: labelGoOn}}, Way{{To: before.ID}}
		if before.Kind == KindQuestion {
			before.Show = Way{{To: s.ID, Label: labelShow}}
		}
	}
	first, last := screens[0], screens[len(screens)-1]
	enter.To = first.ID
	return &part{
		screens: screens, enter: enter, reenter: Way{{To: last.ID}},
		onward: []*Way{&last.Next}, back: []*Way{&first.Back},
	}
}

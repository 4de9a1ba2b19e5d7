package route

import (
	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/layout"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/scene"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/uitext"
)

// The labels of edges.
var (
	labelShow        = i18n.New("just show me", "直接看")
	labelNext        = i18n.New("next: %s", "接下来：%s")
	labelNextVariant = i18n.New("next variant", "下一个方案")
	labelEnding      = i18n.New("what to remember", "本课要点")
	labelSummary     = i18n.New("summary", "小结")
	labelBackTo      = i18n.New("back to %s", "回到 %s")
	labelUnchanged   = i18n.New("back to the lesson", "回到本课")
	labelAgain       = i18n.New("start again", "从头再看")
)

// Plan holds all that a graph is made from. A view that loads on demand may leave out runs.
// Each then gets only its first screen, and the view builds the graph again before it goes there.
type Plan struct {
	MainVariants []string            // the narrated variants; see [MainVariants]
	Activities   *catalog.Activities // nil if the lesson has none, or it is not loaded
	Variants     []Variant           // all of the lesson, also those off the route
	NoQuestions  bool
	StandsAlone  bool // it is a user's file or a library's recording, which ends with a summary
	Watching     bool // it is a [catalog.Timeline], whose runs open at their first stops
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
	whole := p.variantPart(v, p.screensFrom(v.Run, 0), false)
	summary := &Screen{
		Kind: KindSummary, Variant: v.Name, Step: v.Run.Timeline.Len() + 1, Back: whole.reenter,
		Next: Way{{To: wholeID(origin), Label: labelBackTo.With(p.variant(origin).Label), Short: labelUnchanged}},
	}
	summary.ID = screenID(v.Name, false, len(whole.screens))
	whole.join(nil, Way{{To: summary.ID, Label: labelSummary}})
	return append(whole.screens, summary)
}

// chain links screens in a row. The edge enter gets the first one as its target.
func chain(screens []*Screen, enter Edge) *part {
	for i, s := range screens[1:] {
		before := screens[i]
		before.Next, s.Back = Way{{To: s.ID, Label: uitext.GoOn}}, Way{{To: before.ID}}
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

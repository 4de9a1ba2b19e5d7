package player

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
)

// builtGraph is a graph with what it was made from.
type builtGraph struct {
	*route.Graph
	plan  route.Plan
	shown route.Variant
}

// graph returns the screens of the lesson, as far as its runs are loaded. It needs a shown run.
func (p *Player) graph() *route.Graph {
	shown := route.Variant{Name: p.variant, Run: p.run.OnRoute}
	plan, old := p.plan(shown), &p.built.plan
	samePlan := plan.NoQuestions == old.NoQuestions && plan.Material == old.Material &&
		slices.Equal(plan.Variants, old.Variants) && slices.Equal(plan.Route, old.Route)
	if p.built.shown == shown && samePlan {
		return p.built.Graph
	}
	g := plan.Graph()
	if p.run.trial != nil {
		g.Screens = append(g.Screens, plan.Extra(shown, p.run.setup.Variant)...)
	}
	p.built = builtGraph{g, plan, shown}
	return g
}

// plan leaves out the variants that the user has seen fail.
func (p *Player) plan(shown route.Variant) route.Plan {
	plan := route.Plan{Route: p.route(), NoQuestions: !p.asks(), StandsAlone: p.standsAlone()}
	if m := p.duel.material; m != nil {
		plan.Material = m.Material
	}
	for _, listed := range p.lesson.Variants {
		v := route.Variant{Name: listed.Name, Label: i18n.Same(catalog.LabelOf(listed))}
		if v.Name == shown.Name {
			v.Run = shown.Run // it may be older than its file
		} else if run := p.known(v.Name); run != nil {
			v.Run = run.OnRoute
		}
		plan.Variants = append(plan.Variants, v)
	}
	_, listed := catalog.FindVariant(p.lesson, shown.Name)
	switch origin := p.run.setup.Variant; {
	case p.duelRunOf(origin) != nil: // it has its screens in the material, and only lends its name
		plan.Variants = append(plan.Variants, route.Variant{Name: origin, Label: i18n.Same(p.labelOf(origin))})
	case !listed && p.run.trial == nil:
		plan.Variants = append(plan.Variants, shown)
	}
	return plan
}

// route returns the lesson's route, without the variants that the user has seen fail.
func (p *Player) route() []string {
	return slices.DeleteFunc(slices.Clone(route.Of(p.lesson)), func(name string) bool { return p.unloadable[name] })
}

// here returns the user's screen or, between two screens, the earlier one; see [route.Graph.Locate].
func (p *Player) here() (s *route.Screen, on bool) {
	if p.mode != onBoard {
		return p.locate(p.step, p.mode == guessing)
	}
	return p.board().Screen, true
}

func (p *Player) locate(step int, asking bool) (s *route.Screen, on bool) {
	if r := p.duelRun(); r != nil {
		return p.locateStop(r, step)
	}
	return p.graph().Locate(route.Cursor{Variant: p.variant, Follows: p.follows, Step: step, Asking: asking})
}

// restsAt reports whether a step has a card of its own, which comes before a question.
func (p *Player) restsAt(step int) bool {
	_, on := p.locate(step, false)
	return on
}

// pastLastStop reports whether the cursor has reached the last stop of its variant.
func (p *Player) pastLastStop() bool {
	s, _ := p.locate(p.shownStep(), false)
	return s.Last
}

// edge returns the edge of a way that the user takes.
func (p *Player) edge(way route.Way) route.Edge {
	return p.graph().Take(way, func(s *route.Screen) bool {
		return p.presenting() || p.app.Progress.Lesson(p.lesson.ID).Done || p.app.Progress.Seen(p.lesson.ID, s.Variant)
	})
}

// target returns the screen to which a way leads the user, or nil if it is empty.
func (p *Player) target(way route.Way) *route.Screen { return p.graph().Screen(p.edge(way).To) }

// follow goes along a way. Until its runs are loaded, the screen stays as it is. Each of them changes
// the graph, so follow then asks for the way again.
func (p *Player) follow(way func() route.Way) {
	s, again := p.target(way()), func() { p.follow(way) }
	switch missing := p.missingFor(s); {
	case s == nil:
	case missing != "":
		p.want = missing
		p.fetch(slotRun, p.setupOf(missing), func(_ *loaded, err error) {
			if err != nil {
				p.refuse(err)
				return
			}
			p.want = p.variant
			again()
		})
	default:
		p.arrive(s)
	}
}

// missingFor returns a variant that must be loaded before a screen can be shown, or "".
func (p *Player) missingFor(s *route.Screen) string {
	if s == nil || s.Variant == "" || s.Kind == route.KindEnding || s.Variant == p.variant {
		return ""
	}
	needed := []string{s.Variant}
	if all := p.route(); s.Follows {
		needed = all[:slices.Index(all, s.Variant)+1]
	}
	for _, name := range needed {
		if name != p.variant && p.known(name) == nil {
			return name
		}
	}
	return ""
}

// arrive shows a screen.
func (p *Player) arrive(s *route.Screen) {
	switch {
	case s.Kind == route.KindWhy:
		p.showStop(s)
	case s.Leg != "":
		p.showBoard(s)
	case s.Kind == route.KindEnding && p.inMaterial():
		p.switchTo(s.Variant, p.toEnd)
	case s.Kind == route.KindEnding:
		p.toEnd()
	case s.Variant != p.variant || p.mode == onBoard:
		p.switchTo(s.Variant, func() {
			p.settings.Code = runscreen.NoCode
			p.arrive(s)
		})
	default:
		p.follows = s.Follows
		p.MoveTo(s.Step)
		p.setAsking(s.Kind == route.KindQuestion)
	}
}

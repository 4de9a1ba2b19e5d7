package route

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

// HasVariants reports whether a route with these legs leads through narrated variants, as one without
// legs does. Any other lesson is done when the reader reaches [Remember].
func HasVariants(legs []catalog.Leg) bool {
	return legs == nil || slices.ContainsFunc(legs, func(l catalog.Leg) bool { return l.Kind == catalog.LegVariant })
}

// Graph lays out the screens of a plan.
func (p *Plan) Graph() *Graph {
	g := &Graph{Legs: map[string]ID{}}
	var legs []catalog.Leg
	for _, name := range p.Route {
		legs = append(legs, catalog.Leg{Kind: catalog.LegVariant, Name: name})
	}
	if m := p.Material; m != nil && HasVariants(m.Legs) {
		legs = slices.DeleteFunc(slices.Clone(m.Legs), func(l catalog.Leg) bool {
			return l.Kind == catalog.LegVariant && !slices.Contains(p.Route, l.Name)
		})
	} else if m != nil {
		remember := &Screen{ID: Remember, Kind: KindRemember, Leg: string(Remember)}
		g.addRoute(append(p.parts(m.Legs), chain([]*Screen{remember}, Edge{Label: labelEnding})), nil)
	}
	parts, last := append(p.parts(legs), p.ending()), len(legs)-1
	var catchUp Way
	if last >= 0 {
		catchUp = p.leftOut(legs[last].Name)
	}
	g.addRoute(parts, catchUp)

	for _, v := range p.Variants { // a reader who opens a variant directly sees all of it
		if g.Screen(wholeID(v.Name)) != nil {
			continue
		}
		var back Way
		onward := append(p.leftOut(v.Name), parts[last+1].enter)
		i := slices.Index(legs, catalog.Leg{Kind: catalog.LegVariant, Name: v.Name})
		if i > 0 {
			back = parts[i-1].reenter
		}
		if i >= 0 && i < last {
			onward = Way{parts[i+1].enter}
		}
		g.add(p.wholePart(v), back, onward)
	}
	return g
}

// addRoute joins parts in a row. The last is an ending, before which the reader may have to catch up.
func (g *Graph) addRoute(parts []*part, catchUp Way) {
	if g.Start == "" {
		g.Start = parts[0].enter.To
	}
	var back Way
	for i, part := range parts {
		onward := Way{{To: g.Start, Label: labelAgain}}
		if i+1 < len(parts) {
			onward = Way{parts[i+1].enter}
		}
		if i+2 == len(parts) {
			onward = append(catchUp, onward...)
		}
		if leg := part.screens[0].Leg; leg != "" {
			g.Legs[leg] = part.enter.To
		}
		g.add(part, back, onward)
		back = part.reenter
	}
}

func (g *Graph) add(part *part, back, onward Way) {
	part.join(back, onward)
	g.Screens = append(g.Screens, part.screens...)
}

// parts returns a part for each leg.
func (p *Plan) parts(legs []catalog.Leg) (parts []*part) {
	var earlier []*Run
	for _, leg := range legs {
		if leg.Kind != catalog.LegVariant {
			part := materialPart(p.Material, leg)
			for _, s := range part.screens {
				s.Leg, part.onward = leg.Name, append(part.onward, &s.Skip)
			}
			parts = append(parts, part)
			continue
		}
		v := p.variant(leg.Name)
		if len(earlier) == 0 {
			parts = append(parts, p.wholePart(v))
		} else {
			parts = append(parts, p.followingPart(v, earlier))
		}
		earlier = append(earlier, v.Run)
	}
	return parts
}

func (p *Plan) ending() *part {
	s, label := &Screen{ID: Ending, Kind: KindEnding}, labelEnding
	if len(p.Route) > 0 {
		s.Variant = p.Route[len(p.Route)-1]
	}
	if p.StandsAlone {
		label = labelSummary
	}
	return chain([]*Screen{s}, Edge{Label: label})
}

// leftOut returns an edge to each variant of the route but one, for a reader who has not seen it.
// The ending speaks of them all.
func (p *Plan) leftOut(except string) (way Way) {
	for _, name := range p.Route {
		if name != except {
			e := announce(p.variant(name))
			e.To = wholeID(name)
			e.Unless = []ID{e.To}
			way = append(way, e)
		}
	}
	return way
}

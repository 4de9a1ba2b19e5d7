package scene

import (
	"slices"
	"sort"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Gauge is the lease that is left on the lock's key at one server. A run has gauges only if a key
// expires, is renewed or outlives its holder. A key that is tied to a session has none.
type Gauge struct {
	Lane    int     `json:"lane"`
	Full    float64 `json:"full"` // the longest lease in ms; 0 if no key has an expiry
	Renewed bool    `json:"renewed,omitempty"`
	Leases  []Lease `json:"leases"` // in order; they do not overlap
}

// Lease is a stretch in which a gauge drains towards one deadline. A renewal begins a new one,
// and so does the death of a holder whose key has no expiry.
type Lease struct {
	Step    int         `json:"step"`
	End     int         `json:"end"`     // the step that ends it, or the number of steps
	Expires float64     `json:"expires"` // 0 means never: the gauge is full, flat and wrong
	Full    float64     `json:"full"`    // the ms that fill the gauge: its own length, so that a short lease drains visibly too
	Renews  bool        `json:"renews,omitempty"`
	Labels  []i18n.Text `json:"labels,omitempty"` // longest first; only the first lease of its kind and length has any
}

// At returns the lease after a step, or nil.
func (g *Gauge) At(step int) *Lease {
	if i := sort.Search(len(g.Leases), func(i int) bool { return g.Leases[i].End > step }); i < len(g.Leases) && g.Leases[i].Step <= step {
		return &g.Leases[i]
	}
	return nil
}

// Level returns how full the gauge is at a time within a lease, from 0 to 1.
func (g *Gauge) Level(l *Lease, at float64) float64 {
	if l.Full == 0 {
		return 1
	}
	return max(0, min((l.Expires-at)/l.Full, 1))
}

func (b *builder) addGauges() {
	if b.clients.storage != byOwner || len(b.timeline.Locks) != 1 || len(b.Lines) > 1 {
		return
	}
	matters := false
	for _, store := range b.timeline.Stores {
		if g, decides := b.gaugeOf(store); len(g.Leases) > 0 {
			b.Gauges, matters = append(b.Gauges, g), matters || decides
		}
	}
	if !matters {
		b.Gauges = nil
		return
	}
	b.labelLeases(&b.Gauges[0])
	b.nameLeaseCommands(&b.Gauges[0])
}

// nameLeaseCommands names the command that makes a key without an expiry, and the one that adds it.
func (b *builder) nameLeaseCommands(g *Gauge) {
	for i, l := range g.Leases {
		s := b.Steps[l.Step]
		in := Incident{l.Step, s.Peer, IncidentRequest, ToneQuiet, []i18n.Text{commandName(b.timeline.Trace.Event(s.Event))}, None, nil}
		if i > 0 && g.Leases[i-1].Expires == 0 && g.Leases[i-1].End == l.Step {
			in.To = g.Lane
		}
		if s.Kind == trace.KindExec && (l.Expires == 0 || in.To != None) {
			b.insertIncident(in)
		}
	}
}

// gaugeOf returns a server's gauge, and reports whether a lease decides anything there.
func (b *builder) gaugeOf(store string) (g Gauge, decides bool) {
	lock := b.timeline.Locks[0]
	g.Lane = b.laneOf(store)
	var holding trace.Holding
	for event := 1; event <= b.timeline.Len(); event++ {
		e, step, before := b.timeline.Trace.Event(event), b.StepOf(event), holding
		open := g.At(len(b.Steps) - 1)
		dies := e.State == trace.StateCrashed || e.State == trace.StateExited
		if open != nil && dies && slices.Contains(holding.Owners, e.Actor) {
			if decides = true; open.Expires == 0 { // only now is it certain that no expiry will follow
				open.End = step
				g.Leases = append(g.Leases, Lease{Step: step, End: len(b.Steps)})
			}
			continue
		}
		if i := slices.IndexFunc(e.Holdings, func(h trace.Holding) bool { return h.Store == store }); i >= 0 {
			holding = e.Holdings[i]
		}
		i := slices.IndexFunc(e.Changes, func(c trace.KeyChange) bool { return c.Store == store && (c.Key == lock || c.Lock == lock) })
		held, same := len(holding.Owners) > 0, slices.Equal(holding.Owners, before.Owners)
		if open != nil && (i >= 0 || !held) {
			open.End, decides = step, decides || e.Kind == trace.KindExpire
		}
		if i < 0 || !held || e.Changes[i].Deleted || e.Changes[i].Session != "" {
			continue
		}
		l := Lease{Step: step, End: len(b.Steps), Expires: millis(e.Changes[i].Expires)}
		l.Renews = open != nil && same && open.Expires > 0 && l.Expires > open.Expires
		l.Full = max(l.Expires-millis(e.At), 0)
		g.Leases, g.Full, g.Renewed = append(g.Leases, l), max(g.Full, l.Full), g.Renewed || l.Renews
	}
	return g, decides || g.Renewed
}

func (b *builder) labelLeases(g *Gauge) {
	labelled := map[string]bool{}
	for i := range g.Leases {
		l := &g.Leases[i]
		at := b.Steps[l.Step].At
		length := Rounded(l.Full)
		kind, labels := length, []i18n.Text{clipf("lease: %s", "租约：%s", length), Plain(length)}
		switch {
		case l.Expires == 0 && b.Steps[l.Step].Lane != g.Lane:
			kind, labels = "orphan", []i18n.Text{i18n.New("this key never drains", "这个键永不到期")}
		case l.Expires == 0:
			kind, labels = "never", []i18n.Text{i18n.New("no expiry", "没有过期时间")}
		case l.Renews:
			left := Rounded(max(g.Leases[i-1].Expires-at, 0))
			kind, labels = "renews", []i18n.Text{
				clipf("drains to %s, is refilled to %s", "降到 %s，又续回 %s", left, length), clipf("refilled to %s", "续回 %s", length),
			}
		}
		if !labelled[kind] {
			labelled[kind], l.Labels = true, labels
		}
	}
}

package whatif

import (
	"context"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// A menu has to fit below the run, so it is limited to the actors that matter most.
const (
	maxClients = 3
	maxServers = 2
	maxParams  = 3
)

// Offers lists what can happen after a step of the changed run. A step out of range means
// the nearest one. The errors are those of [Experiment.Run].
func (x *Experiment) Offers(ctx context.Context, step int) ([]catalog.Offer, error) {
	r, err := x.plus().Run(ctx)
	if err != nil {
		return nil, err
	}
	m := menu{x: x, cursor: newCursor(r.Trace, step)}
	if len(x.settings.Faults)+2 <= MaxFaults {
		for _, a := range m.clients() {
			m.client(ctx, a)
		}
		m.message(ctx)
		for _, name := range m.servers() {
			m.server(ctx, name)
		}
	}
	m.parameters(ctx)
	return m.offers, ctx.Err()
}

// menu collects the offers at a cursor.
type menu struct {
	*cursor
	x      *Experiment
	offers []catalog.Offer
}

// single offers a fault without a length.
func (m *menu) single(ctx context.Context, f script.Fault) {
	m.ranged(ctx, []length{{}}, func(time.Duration) faultLines { return faultLines{f} })
}

// ifEffective is like single, for faults that a server may ignore, as one without a quorum does.
func (m *menu) ifEffective(ctx context.Context, f script.Fault) {
	if m.affects(ctx, m.x.plus(f.String())) {
		m.single(ctx, f)
	}
}

// ranged offers a fault in several lengths, if the store supports it.
func (m *menu) ranged(ctx context.Context, lengths []length, build func(time.Duration) faultLines) {
	if len(lengths) == 0 || !m.x.plus(build(lengths[0].d).String()).possible(ctx) {
		return
	}
	var offer catalog.Offer
	for _, l := range lengths {
		faults := build(l.d)
		if slices.ContainsFunc(faults, tooLong) {
			break
		}
		text := m.x.predicate(faults[0])
		if len(faults) > 1 {
			text = i18n.Sprintf("%v and %v after %v", "%[1]v，%[3]v 后%[2]v", text, m.x.predicate(faults[1]), l.d)
		}
		option := catalog.OfferOption{Text: catalog.TranslationsOf(text), Note: catalog.TranslationsOf(l.note), Change: m.x.plus(faults.String()).change}
		if l.d > 0 {
			option.Length = i18n.Duration(l.d)
		}
		offer.Subject, offer.Options = catalog.TranslationsOf(subject(faults[0])), append(offer.Options, option)
	}
	offer.Default = len(offer.Options) / 2
	m.offers = append(m.offers, offer)
}

func (m *menu) client(ctx context.Context, a trace.ActorView) {
	at, ok := m.next(a.Name)
	if !ok {
		return
	}
	lengths, pause, crash := m.lengths(a.Name, at), timed("pause", a.Name, at), timed("crash", a.Name, at)
	if send := m.aboutToSend(a.Name); send != nil && m.untouched(a.Name, send) {
		send.Before = true
		pause, crash = placed("pause", a.Name, send, ""), placed("crash", a.Name, send, "")
	} else if !m.alive(a.Name, at) {
		return
	}
	if a.State != trace.StatePaused {
		m.ranged(ctx, lengths, func(d time.Duration) faultLines {
			pause.For = timeValue(d)
			return faultLines{pause}
		})
	}
	m.single(ctx, crash)
	if !m.alive(a.Name, at) || !m.connected(a.Name) {
		return
	}
	m.single(ctx, timed("disconnect", a.Name, at))
	if len(a.Beliefs) > 0 {
		m.ranged(ctx, lengths, func(d time.Duration) faultLines { return faultLines{partition(a.Name, m.stores(), at, at+d)} })
	}
	if m.hasSession(a.Name, at) {
		m.ifEffective(ctx, timed("expire", a.Name, at))
	}
}

func (m *menu) message(ctx context.Context) {
	first := m.exchange()
	if first == nil {
		return
	}
	client, place := clientOf(first), m.place(first)
	if !m.untouched(client, place) {
		return
	}
	lengths := m.lengths(client, time.Duration(first.At))
	offer := func(direction string) {
		m.ranged(ctx, lengths, byLength(placed("delay", client, place, direction)))
		m.single(ctx, placed("drop", client, place, direction))
	}
	if m.reaches(first, trace.KindExec) {
		offer("request")
	}
	if m.reaches(first, trace.KindReceive) {
		offer("reply")
	}
}

// faults returns the variant's faults and the added ones.
func (m *menu) faults() []script.Fault {
	return append(m.x.parse(m.x.change.If...), m.x.settings.Scenario.FaultsOf(m.x.settings.Variant)...)
}

// untouched reports whether no fault strikes a client's request or its reply yet.
func (m *menu) untouched(client string, p *script.Place) bool {
	return !slices.ContainsFunc(m.faults(), func(f script.Fault) bool {
		return f.Place != nil && f.Target.Text == client && command(f.Place) == command(p) && (f.OnMessage() || f.Place.Before)
	})
}

// restarts reports whether other faults stop or start a server within an interval. A running
// server cannot be started again.
func (m *menu) restarts(server string, from, to time.Duration) bool {
	return slices.ContainsFunc(m.faults(), func(f script.Fault) bool {
		at := m.x.value(f.At)
		return f.Target.Text == server && from <= at && at <= to && slices.Contains([]string{"kill", "vanish", "restart"}, f.Kind.Text)
	})
}

func (m *menu) server(ctx context.Context, name string) {
	at, ok := m.next(name)
	if !ok || !m.alive(name, at) {
		return
	}
	lengths := m.lengths("", at)
	outages := slices.DeleteFunc(slices.Clone(lengths), func(l length) bool { return m.restarts(name, at, at+l.d) })
	for _, state := range []string{"empty", "log"} {
		before := len(m.offers)
		m.ranged(ctx, outages, func(d time.Duration) faultLines {
			restart := timed("restart", name, at+d)
			restart.State = state
			return faultLines{timed("kill", name, at), restart}
		})
		if len(m.offers) > before {
			m.offers[before].Default = 0 // a quick restart is the dangerous one
		}
	}
	if len(m.stores()) > 1 {
		m.single(ctx, timed("kill", name, at))
	}
	lock, world := m.run.Header().Lock, m.before(at)
	if len(world.Holdings[trace.HoldingID{Store: name, Lock: lock}].Owners) > 0 {
		remove := timed("remove", name, at)
		remove.Key.Text = lock
		m.ifEffective(ctx, remove)
	}
	if slices.ContainsFunc(world.KeysOf(name), func(k trace.KeyChange) bool { return k.Expires > 0 }) {
		m.ranged(ctx, lengths, byLength(timed("jump", name, at)))
	}
}

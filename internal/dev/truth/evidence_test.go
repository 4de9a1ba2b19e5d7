package truth

import (
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/scene"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// evidence answers questions about a run from its keys, owners, beliefs, messages and outcomes. It
// must not read what the scene reads: an event's Op, Effect, Result, Ends, Deadlines and Readings,
// a watch's Owner, or a key's Use and the fields after it. Only skew and timesOut make exceptions.
// Of the scene it takes only the names of the lanes and the events of the steps.
type evidence struct {
	run       *scene.Run
	trace     *trace.Trace
	timeline  *timeline.Timeline     // only for paraphrases
	events    []*trace.Event         // by their numbers; the first is empty
	exchanges map[int][]*trace.Event // by message
	worlds    map[int]*trace.World   // a cache, by event
	lanes     map[string]int         // by actor
}

func evidenceOf(r Run) *evidence {
	v := &evidence{
		run: r.Scene, trace: r.Recording.Trace, timeline: r.Timeline, events: []*trace.Event{{}},
		exchanges: map[int][]*trace.Event{}, worlds: map[int]*trace.World{}, lanes: map[string]int{},
	}
	for i := 1; i <= v.trace.Len(); i++ {
		e := v.trace.Event(i)
		v.events = append(v.events, e)
		if e.Msg != 0 {
			v.exchanges[e.Msg] = append(v.exchanges[e.Msg], e)
		}
	}
	for _, a := range v.trace.Header().Actors {
		v.lanes[a.Name] = v.run.CrowdLane()
		for i, lane := range v.run.Lanes {
			if lane.Role == a.Role && (actorName(lane) == a.Name || a.Role == trace.RoleMonitor) {
				v.lanes[a.Name] = i
			}
		}
	}
	return v
}

// in reports whether an actor is drawn in a lane.
func (v *evidence) in(lane int, actor string) bool {
	own, known := v.lanes[actor]
	return known && own == lane
}

func (v *evidence) anyIn(lane int, actors []string) bool {
	return slices.ContainsFunc(actors, func(actor string) bool { return v.in(lane, actor) })
}

// eventOf returns the event of a step, or the last event.
func (v *evidence) eventOf(step int) *trace.Event {
	return v.events[v.run.Steps[min(step, len(v.run.Steps)-1)].Event]
}

func (v *evidence) after(e *trace.Event) *trace.World {
	if v.worlds[e.Step] == nil {
		v.worlds[e.Step] = new(v.trace.At(e.Step))
	}
	return v.worlds[e.Step]
}

func (v *evidence) before(e *trace.Event) *trace.World { return v.after(v.events[max(e.Step-1, 0)]) }

// actor returns an empty actor for an unknown name.
func actor(w *trace.World, name string) *trace.ActorView {
	if a, ok := w.Actor(name); ok {
		return a
	}
	return &trace.ActorView{}
}

// part returns the first event of a kind in the exchange of e, or an empty event.
func (v *evidence) part(e *trace.Event, kind trace.Kind) *trace.Event {
	if e.Kind == kind {
		return e
	}
	for _, other := range v.exchanges[e.Msg] {
		if other.Kind == kind {
			return other
		}
	}
	return v.events[0]
}

// owners returns the owners of all locks, by the trusted servers, and the holders of rows.
func owners(w *trace.World) (names []string) {
	for id := range w.Holdings {
		names = append(names, w.Tally(id.Lock).Owners...)
	}
	for _, s := range w.Sessions {
		if len(s.Holds) > 0 {
			names = append(names, s.Actor)
		}
	}
	return names
}

// holdsOn counts the locks that one server lists for a client.
func holdsOn(w *trace.World, store, client string) (n int) {
	for id, h := range w.Holdings {
		if id.Store == store && slices.Contains(h.Owners, client) {
			n++
		}
	}
	return n
}

// takesFrom reports whether a client has fewer locks on the server of e after it. An ensemble ends a
// session on all its servers, of which the one that tells it may not have had the lock yet.
func (v *evidence) takesFrom(e *trace.Event, client string) bool {
	on := func(store string) bool {
		return holdsOn(v.after(e), store, client) < holdsOn(v.before(e), store, client)
	}
	return on(e.Actor) || e.Kind == trace.KindExpire && slices.ContainsFunc(v.after(e).Trusted, on)
}

func command(e *trace.Event) string {
	if strings.HasPrefix(e.Text, "SHOW ") { // faults know it as SELECT
		return "SHOW"
	}
	return strings.TrimSuffix(e.Sent().Name, ".lua")
}

// refusals matches "COMMAND reply" where a store denies a request.
var refusals = regexp.MustCompile(`^(` + strings.Join([]string{
	`SET \(nil\)`, `SETNX 0`, `(\w*acquire|rw_write) (\(nil\)|0$|\[0 |\[-)`, `ACQUIRE false`, `CREATE node exists`,
	`TXN refused`, `(INSERT|UPDATE) (0 rows|no row|error: UNIQUE)`,
	`SELECT ('held'|false|0$|error: .*could not (obtain|be acquired))`,
}, "|") + `)`)

// chores matches the statements that give such replies without asking for the lock.
var chores = regexp.MustCompile(`SET owner = ''|INTO rows .* DO NOTHING|pg_is_in_recovery|@@`)

func refuses(e *trace.Event) bool {
	skips := strings.HasSuffix(e.Text, "SKIP LOCKED") && e.Reply == "no row"
	return skips || !chores.MatchString(e.Text) && refusals.MatchString(command(e)+" "+e.Reply)
}

// round returns the events of e's actor from e on, for as long as it sends one request after another.
func (v *evidence) round(e *trace.Event) (events []*trace.Event) {
	at, awaited := e.At, 0
	for _, next := range v.events[e.Step:] {
		if awaited == 0 && next.At > at {
			break
		}
		if next.Actor != e.Actor {
			continue
		}
		events, at = append(events, next), next.At
		switch {
		case next.Kind == trace.KindReturn:
			return events
		case next.Kind == trace.KindSend:
			awaited = next.Msg
		case next.Msg == awaited:
			awaited = 0
		}
	}
	return events
}

// keyOwner returns the client to whose session or lease a key is tied on the first server that has it, or "".
func keyOwner(w *trace.World, key string) string {
	for _, a := range w.Actors {
		if owner := keyOwnerOn(w, a.Name, key); owner != "" {
			return owner
		}
	}
	return ""
}

// keyOwnerOn is keyOwner for one server. Another one can have an older copy of the key.
func keyOwnerOn(w *trace.World, server, key string) string {
	k := w.Keys[trace.KeyID{Store: server, Key: key}]
	// A key on one of etcd's leases holds its grant, such as B#2.
	if client, _, ok := strings.Cut(k.Value, "#"); ok && k.Session == "" && server == "etcd" && k.Expires > 0 {
		return client
	}
	return k.Session
}

// drift is the factor by which a store's clock may run fast or slow in the random runs.
const drift = 1.01

// barred reports whether Consul's lock-delay, stretched by a factor, is running after an event.
func (v *evidence) barred(now *trace.Event, factor float64) bool {
	for _, e := range slices.Backward(v.events[:now.Step+1]) {
		if e.Fact.ID() == "invalidates-delay" {
			return float64(now.At-e.At) < factor*nanoseconds(e.Fact.Args()[1].String())
		}
		if e.Kind == trace.KindExec && command(e) == "DESTROY" && v.takesFrom(e, e.Peer) {
			return float64(now.At-e.At) < factor*v.lockDelay()
		}
		if len(e.Holdings) > 0 || e.State == trace.StateCrashed && v.in(v.run.Home, e.Actor) {
			break
		}
	}
	return false
}

// lockDelay returns the lock-delay that the first session asks for, in nanoseconds.
func (v *evidence) lockDelay() float64 {
	for _, e := range v.events {
		if _, rest, ok := strings.Cut(e.Text, "lock-delay "); ok {
			length, _, _ := strings.Cut(rest, ",")
			return nanoseconds(length)
		}
	}
	return 0
}

// actorName returns a lane's name without what a user's file calls the client of a puzzle.
func actorName(lane scene.Lane) string {
	if lane.Role != trace.RoleClient {
		return lane.Name.En
	}
	name, _, _ := strings.Cut(lane.Name.En, " ")
	return name
}

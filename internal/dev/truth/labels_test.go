package truth

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// wording is a label in English, and the condition under which it is true.
type wording struct {
	pattern *regexp.Regexp
	holds   func(c claim, parts []string) bool // parts are the pattern's groups
}

var placeholders = strings.NewReplacer("TIME", `([\d.]+ ?(?:[µm]?s|min|h)|0)`, "WHO", `([^ ]+)`)

func saying(pattern string, holds func(claim, []string) bool) wording {
	return wording{regexp.MustCompile("^(?:" + placeholders.Replace(pattern) + ")$"), holds}
}

func word(pattern string, holds func(claim) bool) wording {
	return saying(pattern, func(c claim, _ []string) bool { return holds(c) })
}

// wordings lists the labels that do more than quote the run. A label that is in no row fails.
var wordings = []wording{
	// Requests.
	word(`renews`, claim.renews),
	word(`releases|unlock`, func(c claim) bool { return c.takesFrom(c.exec(), c.exec().Peer) }),
	word(`lock`, func(c claim) bool { return holdsOn(c.after(c.e), c.e.Actor, c.name()) > 0 }),
	word(`asks again`, func(c claim) bool {
		a := actor(c.after(c.e), c.name())
		return a.Asks != "" && len(a.Beliefs) > 0
	}),
	saying(`(\S+) removes WHO's lock`, func(c claim, p []string) bool {
		return p[0] == command(c.e) && p[1] != c.e.Peer && c.takesFrom(c.e, p[1])
	}),
	saying(`(\S+) spares WHO's lock`, func(c claim, p []string) bool {
		endsOwnSession := p[0] == "REVOKE" || p[0] == "DESTROY"
		return p[0] == command(c.e) && !endsOwnSession && p[1] != c.e.Peer && holdsOn(c.after(c.e), c.e.Actor, p[1]) > 0
	}),
	word(`releases one hold|one hold less`, func(c claim) bool {
		releases := strings.Contains(command(c.e), "release") || strings.Contains(c.e.Text, "_unlock(") ||
			strings.Contains(c.e.Text, "RELEASE_LOCK(")
		return releases && len(c.e.Changes) > 0 && !c.takesFrom(c.e, c.e.Peer)
	}),
	saying(`(\S+): (lock set|lock removed|new expiry|no change)`, claim.hasEffect),
	saying(`asks for (.+)`, func(c claim, p []string) bool { return actor(c.after(c.e), c.name()).Asks == p[0] }),
	word(`(asks )?to write`, func(c claim) bool {
		return strings.Contains(actor(c.after(c.e), c.name()).Doing, " write")
	}),
	word(`unlock fails`, returns("not-held")),
	word(`unlock: nothing sent`, func(c claim) bool {
		call := c.events[c.e.Step-1]
		return returns("not-held")(c) && call.Kind == trace.KindCall && call.Actor == c.e.Actor
	}),
	word(`withdraws`, func(c claim) bool {
		a := actor(c.after(c.e), c.e.Peer)
		return c.takesFrom(c.e, c.e.Peer) && (a.Gone() || a.Performs("acquire") || a.Performs("try"))
	}),
	word(`not confirmed`, returns("unknown")),
	word(`work fails`, returns("failed")),
	word(`no reply`, func(c claim) bool { return c.unanswered() || c.lacksReply() }),
	word(`refused`, claim.refused),
	saying(`(.+): refused`, func(c claim, p []string) bool {
		named := func(step int) bool { return strings.Contains(c.part(c.eventOf(step), trace.KindSend).Text, p[0]) }
		return c.refused() && slices.ContainsFunc(c.Steps, named)
	}),
	word(`gives up`, returns("not-acquired")),
	word(`rolled back`, returns("deadlock")),
	word(`error`, func(c claim) bool { return c.e.Kind == trace.KindReturn && c.e.Reply != "" }),
	word(`check|count`, executes("SELECT")),
	word(`insert`, executes("INSERT")),

	// Data.
	saying(`reads ?(.*)`, func(c claim, p []string) bool { return c.e.Write == nil && optional(p[0], c.e.Reply) }),
	saying(`writes ?(.*?)(?:, token (\d+))?`, func(c claim, p []string) bool {
		w := c.e.Write
		return w != nil && w.Accepted && optional(p[0], w.Value) && optional(p[1], w.Token)
	}),
	saying(`WHO: (.*)`, func(c claim, p []string) bool {
		return c.e.Write != nil && c.e.Write.Accepted && p[0] == c.e.Peer && p[1] == c.e.Write.Value
	}),
	saying(`(?:(?:✓ )?WHO: |write )?rejected`, func(c claim, p []string) bool {
		return c.e.Write != nil && !c.e.Write.Accepted && optional(p[0], c.e.Peer)
	}),
	saying(`takes (\d+)`, func(c claim, p []string) bool { return strings.Contains(c.e.Text+" ", " -"+p[0]+" ") }),
	word(`buys|holds|pays|query|refund`, claim.hasMessage),
	saying(`token (\d+)`, func(c claim, p []string) bool {
		return slices.ContainsFunc(c.e.Beliefs, func(b trace.Belief) bool { return optional(p[0], b.Token) })
	}),

	// Beliefs.
	word(`read( lock)?`, lasting(reader)),
	word(`write( lock)?`, lasting(writer)),
	word(`is wrong|unaware|thinks it has (it|the lock)|\S+ still counts on it`, lasting(mistaken)),
	word(`overdue`, lasting(overdue)),
	saying(`(works on, )?(lease|hold) over`, func(c claim, p []string) bool {
		awaitsReply := actor(c.after(c.e), c.name()).Performs("write")
		return c.throughout(overdue) && (p[1] == "hold" || c.restsOn(p[1])) && (p[0] == "" || !awaitsReply)
	}),
	saying(`(?:\S+'s (lease|session), |\w+ lock, |\S+ still counts on it, )?until TIME`, func(c claim, p []string) bool {
		return c.restsOn(p[0]) && c.countsOn(p[1], 0)
	}),
	saying(`(?:\S+'s (lease|session): )?TIME left`, func(c claim, p []string) bool {
		return c.restsOn(p[0]) && c.countsOn(p[1], c.e.At)
	}),

	// The ends of keys and sessions.
	word(`ends`, func(c claim) bool { return c.e.Kind == trace.KindExpire || c.idles() }),
	word(`lease ends`, hasFact("record-lease-over", "row-lease-over")),
	word(`ends early`, claim.revoked),
	saying(`WHO's (?:session ends early|lease is revoked)`, func(c claim, p []string) bool {
		return c.revoked() && c.ends(p[0])
	}),
	saying(`WHO's (?:session|lease) ends`, func(c claim, p []string) bool { return c.ends(p[0]) }),
	word(`expires`, claim.expires),
	saying(`WHO's (?:session|lease|key) expires`, func(c claim, p []string) bool { return c.expires() && c.ends(p[0]) }),
	saying(`(?:lease: |refilled to )?TIME`, func(c claim, p []string) bool { return hasLeft(c.after(c.e), c.e, p[0]) }),
	saying(`refilled from TIME to TIME`, func(c claim, p []string) bool {
		return hasLeft(c.before(c.e), c.e, p[0]) && hasLeft(c.after(c.e), c.e, p[1])
	}),
	saying(`(?:lease: |idle(?: timeout)?: )?TIME`, func(c claim, p []string) bool { return c.lastsFor(p[0]) }),
	saying(`(?:WHO's )?session`, func(c claim, p []string) bool {
		return c.restsOn("session") && (p[0] == "" || slices.Contains(owners(c.after(c.e)), p[0]))
	}),
	saying(`expires: TIME of silence`, func(c claim, p []string) bool { return c.silentFor(p[0]) }),
	saying(`expires: 2 × TTL TIME`, func(c claim, p []string) bool {
		return c.expires() && slices.ContainsFunc(c.before(c.e).KeysOf(c.e.Actor), func(k trace.KeyChange) bool {
			return about(p[0], k.TTL/2)
		})
	}),
	saying(`WHO's connection closes|closed`, func(c claim, p []string) bool {
		return strings.Contains(c.e.Text, "is gone") && (p[0] == "" || c.ends(p[0]))
	}),
	saying(`WHO's session stays open|session open`, func(c claim, p []string) bool {
		return c.Due == 0 && optional(p[0], c.e.Actor) && slices.Contains(owners(c.after(c.eventOf(c.End))), c.e.Actor)
	}),
	word(`closes( its session)?`, hasFact("closes-session")),
	word(`back(, same session)?`, hasFact("reconnected")),
	word(`own deadline(: stops)?`, claim.passesDeadline),
	word(`no expiry`, claim.endless),
	saying(`this (key|row) never drains`, func(c claim, p []string) bool {
		return c.endless() && (p[0] == "row") == slices.Contains([]string{"sqlite", "postgres", "mysql", "db"}, c.name())
	}),

	// Waiting.
	saying(`(?:each )?watches WHO`, func(c claim, p []string) bool {
		return c.To != scene.None && c.run.Lanes[c.To].Name.En == p[0]
	}),
	word(`woken`, claim.woken),
	word(`gets the lock`, func(c claim) bool { return c.anyIn(c.Lane, owners(c.after(c.e))) }),
	word(`woken for nothing`, func(c claim) bool {
		return c.woken() && !slices.Contains(owners(c.after(c.e)), c.e.Actor)
	}),
	saying(`(\d+) (?:woken|waiting|wait briefly|acting without the lock)`, func(c claim, p []string) bool {
		return optional(p[0], c.Count)
	}),
	word(`(lock-)?delay`, claim.isBarred),
	saying(`waits for (.+)`, claim.waitsFor),
	word(`waits for the pool`, func(c claim) bool { return c.waitsFor([]string{"a connection"}) }),
	word(`insert waits`, func(c claim) bool { return c.waitsFor([]string{"gap"}) }),
	word(`(waits for .+: |insert waits: )?deadlock`, func(c claim) bool {
		return slices.ContainsFunc(c.events[c.e.Step:], isDeadlock) || c.inCircle()
	}),

	// Faults.
	word(`crash`, enters(trace.StateCrashed)),
	word(`exits`, enters(trace.StateExited)),
	word(`paused`, enters(trace.StatePaused)),
	word(`(machine )?vanishes`, hasFact("vanish")),
	word(`fault`, claim.faulted),
	word(`restarts, empty`, hasFact("restart-empty", "restart-empty-index")),
	word(`restarts from a snapshot`, hasFact("restart-snapshot")),
	word(`link is back|network is whole|healed`, hasFact("heal", "group-heal")),
	saying(`(?:cut off: )?side ([12])`, func(c claim, p []string) bool {
		return c.e.Fact.ID() == "group-partition" &&
			slices.Contains(strings.Split(c.e.Fact.Args()[p[0][0]-'1'].String(), ", "), c.name())
	}),
	word(`(network )?split`, hasFact("group-partition")),
	word(`promoted`, hasFact("becomes-primary")),
	word(`promoted, (empty|without .+'s key)`, func(c claim) bool {
		return len(c.after(c.e).Holdings[trace.HoldingID{Store: c.name(), Lock: c.trace.Header().Lock}].Owners) == 0
	}),

	// The network.
	saying(`(?:(.+): )?lost`, func(c claim, p []string) bool { return c.isLost() && c.namesMessage(p[0]) }),
	saying(`(?:(.+): )?TIME late`, func(c claim, p []string) bool {
		return c.namesMessage(p[0]) && about(p[1], c.eventOf(c.End).At-c.e.At-c.latency())
	}),
	saying(`(?:(\S+).*: )?never sent`, func(c claim, p []string) bool {
		name := strings.Replace(p[0], "SHOW", "SELECT", 1) // as faults know it
		return len(c.e.Missed) > 0 && c.e.Missed[0].Command != nil && strings.HasPrefix(c.e.Missed[0].Command.Name, name)
	}),
	word(`never arrives|lost`, claim.missed),
	word(`copy of the release`, func(c claim) bool { return len(c.e.Holdings) > 0 && len(c.e.Holdings[0].Owners) == 0 }),
	saying(`copy(?: of (.+?)(?:'s key)?)?`, func(c claim, p []string) bool {
		return len(c.e.Holdings) > 0 && optional(p[0], strings.Join(c.e.Holdings[0].Owners, ", "))
	}),
}

// says reports whether a label quotes the sign's event, or is a wording that holds.
func (c claim) says(label string) bool {
	fact := c.e.Fact.Or(c.e.Text).ForReaders()
	if c.e.Msg != 0 && c.namesCommand(label) ||
		label == fact.String() || slices.Contains(fact.Short("en"), label) {
		return true
	}
	return c.fits(wordings, label) || c.fits(motives, label) || c.saysBoth(label) ||
		c.e.Kind == trace.KindExec && c.sumsUp(label)
}

// fits reports whether a label is one of some wordings, and holds.
func (c claim) fits(list []wording, label string) bool {
	return slices.ContainsFunc(list, func(w wording) bool {
		parts := w.pattern.FindStringSubmatch(label)
		return parts != nil && w.holds(c, parts[1:])
	})
}

func (c claim) namesCommand(name string) bool {
	first := c.exchanges[c.e.Msg][0]
	return name == command(first) || name == first.Sent().Name
}

// optional reports whether a part of a label is absent or has a value.
func optional(part string, value any) bool { return part == "" || part == fmt.Sprint(value) }

// nanoseconds reads a length such as "1.2 s". It returns NaN, which equals nothing, for any other text.
func nanoseconds(text string) float64 {
	d, err := time.ParseDuration(strings.NewReplacer(" ", "", "min", "m").Replace(text))
	if err != nil {
		return math.NaN()
	}
	return float64(d)
}

// about reports whether a text gives a length, rounded to two digits or to a millisecond.
func about(text string, ns int64) bool {
	return math.Abs(nanoseconds(text)-float64(ns)) <= max(0.05*float64(ns), 0.5e6)
}

// hasLeft reports whether a key of the server of e has so much time left.
func hasLeft(w *trace.World, e *trace.Event, length string) bool {
	return slices.ContainsFunc(w.KeysOf(e.Actor), func(k trace.KeyChange) bool {
		return k.Expires > 0 && about(length, max(k.Expires-e.At, 0))
	})
}

// restsOn checks the noun for a holder's claim: ZooKeeper and Consul have sessions, and Redis has none.
func (c claim) restsOn(noun string) bool {
	for name := range c.lanes {
		if strings.HasPrefix(name, "zk") || name == "zookeeper" || name == "consul" {
			return noun != "lease"
		}
		if name == "redis" {
			return noun != "session"
		}
	}
	return true
}

// countsOn reports whether the client's deadline lies a length after a time. The deadline may be one
// that a reply is bringing.
func (c claim) countsOn(length string, since int64) bool {
	beliefs := slices.Clone(actor(c.after(c.e), c.name()).Beliefs)
	for _, m := range c.after(c.e).InFlight {
		if m.Answer && m.To == c.name() {
			for _, e := range c.round(c.part(c.exchanges[m.ID][0], trace.KindReceive)) {
				beliefs = append(beliefs, e.Beliefs...)
			}
		}
	}
	for _, e := range c.round(c.e) {
		beliefs = append(beliefs, e.Beliefs...)
	}
	return slices.ContainsFunc(beliefs, func(b trace.Belief) bool { return about(length, b.Until-since) })
}

// lacksReply reports whether the sign's event ends a call while one of its requests has no reply.
func (c claim) lacksReply() bool {
	for _, e := range slices.Backward(c.events[:c.e.Step]) {
		if e.Actor != c.e.Actor {
			continue
		}
		if e.Kind == trace.KindCall {
			break
		}
		if heard := c.part(e, trace.KindReceive).Step; e.Kind == trace.KindSend && (heard == 0 || heard > c.e.Step) {
			return c.e.Kind == trace.KindReturn
		}
	}
	return false
}

// expires reports whether something is gone because its time ran out.
func (c claim) expires() bool {
	return c.idles() || c.e.Kind == trace.KindExpire && !c.early() &&
		!hasFact("record-lease-over", "row-lease-over", "session-closed")(c)
}

// early reports whether the sign's event ends a lease or a key before its deadline.
func (c claim) early() bool {
	for _, e := range c.events[c.trace.StepAt(c.e.At):c.e.Step] {
		if e.Fact.ID() == "jump" { // the deadline has come by the server's clock
			return false
		}
	}
	return c.e.Fact.ID() == "leases-revoked" || slices.ContainsFunc(c.e.Changes, func(k trace.KeyChange) bool {
		old := c.before(c.e).Keys[trace.KeyID{Store: k.Store, Key: k.Key}]
		return k.Expires == 0 && old.Expires > c.e.At
	})
}

// revoked reports whether something ends early. A session shows no deadline, so its client must be running.
func (c claim) revoked() bool {
	return c.early() || slices.ContainsFunc(c.e.Sessions, func(s trace.SessionChange) bool {
		a := actor(c.before(c.e), s.Actor)
		return s.Gone && !a.Gone() && a.State != trace.StatePaused
	})
}

// hasEffect checks the label of a command whose purpose is unknown.
func (c claim) hasEffect(parts []string) bool {
	gained := len(owners(c.after(c.e))) - len(owners(c.before(c.e)))
	prolongs := slices.ContainsFunc(c.e.Changes, func(k trace.KeyChange) bool { return k.Expires > c.e.At })
	effects := map[string]bool{
		"lock set": gained > 0, "lock removed": gained < 0,
		"new expiry": gained == 0 && prolongs, "no change": len(c.e.Changes) == 0,
	}
	return parts[0] == command(c.e) && effects[parts[1]]
}

// ends reports whether the sign's event ends a lock, a key or a session of a client.
func (c claim) ends(client string) bool {
	return c.takesFrom(c.e, client) ||
		slices.ContainsFunc(c.e.Sessions, func(s trace.SessionChange) bool { return s.Actor == client }) ||
		slices.ContainsFunc(c.e.Changes, func(k trace.KeyChange) bool { return keyOwner(c.before(c.e), k.Key) == client })
}

// endless reports whether the server has a key without a deadline, and time does not end the sign.
func (c claim) endless() bool {
	return c.eventOf(c.End).Kind != trace.KindExpire &&
		slices.ContainsFunc(c.after(c.e).KeysOf(c.name()), func(k trace.KeyChange) bool { return k.Expires == 0 })
}

func (c claim) waitsFor(parts []string) bool {
	blockers := blockersOf(c.after(c.e), c.name())
	if slices.Contains(blockers, parts[0]) || parts[0] == "itself" && slices.Contains(blockers, c.name()) {
		return true
	}
	for _, s := range c.after(c.e).Sessions {
		if c.in(c.Lane, s.Actor) && strings.Contains(s.Waits, parts[0]) {
			return true
		}
	}
	return isDeadlock(c.e)
}

func isDeadlock(e *trace.Event) bool { return strings.Contains(strings.ToLower(e.Reply), "deadlock") }

// namesMessage checks the name of the message that leaves in the sign's step.
func (c claim) namesMessage(name string) bool {
	names := []string{"", command(c.e)}
	if c.e.Kind == trace.KindExec {
		names = []string{"", "reply", "reply to " + command(c.e)}
	} else if w := c.exec().Write; w != nil {
		token, write := fmt.Sprint("token ", w.Token), c.e.Actor+"'s write"
		names = append(names, "write", write, token, write+", "+token)
	}
	return slices.Contains(names, name)
}

// latency returns the time that the fastest message of the run takes, in nanoseconds.
func (v *evidence) latency() int64 {
	fastest := int64(math.MaxInt64)
	for _, events := range v.exchanges {
		for i, e := range events[1:] {
			if e.At > events[i].At {
				fastest = min(fastest, e.At-events[i].At)
			}
		}
	}
	return fastest
}

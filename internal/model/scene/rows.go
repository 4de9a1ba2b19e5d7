package scene

import (
	"cmp"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// maxSides is the number of columns that a headline has room for.
const maxSides = 4

// sessions returns the sessions that hold or wait for something, in the order of their clients.
func (b *builder) sessions() (list []trace.SessionChange) {
	for _, s := range b.world.Sessions {
		if len(s.Holds) > 0 || s.Waits != "" {
			list = append(list, s)
		}
	}
	slices.SortFunc(list, func(x, y trace.SessionChange) int {
		i, _ := b.timeline.Actor(x.Actor)
		j, _ := b.timeline.Actor(y.Actor)
		return cmp.Or(i-j, cmp.Compare(x.Name, y.Name), cmp.Compare(x.Store, y.Store))
	})
	return list
}

func heldFact(s *trace.SessionChange, i int) trace.Fact {
	if i < len(s.HoldFacts) {
		return s.HoldFacts[i]
	}
	return trace.Fact{}
}

// rowName shortens "row mug" to "mug". A number keeps its noun.
func rowName(f trace.Fact, text string) i18n.Text {
	if args := f.Args(); f.ID() == "row" && len(args) == 1 && args[0].String() >= "A" {
		return Plain(args[0].String())
	}
	return phrase(f, text)
}

func waitText(s *trace.SessionChange) i18n.Text {
	return clipf("waits for %s", "等待 %s", rowName(s.WaitFact, s.Waits))
}

// inCircle reports whether a session waits, through others, for itself.
func (b *builder) inCircle(s *trace.SessionChange) bool {
	seen := map[string]bool{}
	for todo := slices.Clone(s.For); len(todo) > 0; todo = todo[1:] {
		if name := todo[0]; !seen[name] {
			seen[name] = true
			todo = append(todo, b.world.Sessions[trace.SessionID{Store: s.Store, Name: name}].For...)
		}
	}
	return seen[s.Name]
}

func (b *builder) followWaits() {
	var waits []Wait
	for _, s := range b.sessions() {
		lane, named := b.lanes[s.Actor]
		if s.Waits == "" || !named {
			continue
		}
		w := Wait{Lane: lane, For: None, Text: waitText(&s), Circle: b.inCircle(&s)}
		if len(s.For) > 0 {
			w.For = b.laneOf(b.world.Sessions[trace.SessionID{Store: s.Store, Name: s.For[0]}].Actor)
		}
		waits = append(waits, w)
	}
	b.Waits.Set(b.step, waits)
}

// rowsHeadline gives each holder a column, and one to all who only wait. In a deadlock it
// shows just the circle.
func (b *builder) rowsHeadline() Headline {
	h := Headline{Ask: i18n.New("Who has which row?", "谁持有哪一行？")}
	sessions := b.sessions()
	circle := slices.DeleteFunc(slices.Clone(sessions), func(s trace.SessionChange) bool { return !b.inCircle(&s) })
	if len(circle) > 0 {
		sessions, h.Sign = circle, SignDeadlock
	}
	var holders, waiters []string
	var wanted []i18n.Text
	for _, s := range sessions {
		if len(s.Holds) == 0 {
			waiters = append(waiters, s.Name)
			if row := rowName(s.WaitFact, s.Waits); !slices.Contains(wanted, row) {
				wanted = append(wanted, row)
			}
			continue
		}
		holders, h.Sides = append(holders, s.Name), append(h.Sides, holderSide(&s, len(sessions) > 2))
	}
	if room := maxSides - min(len(waiters), 1); len(holders) > room {
		h.Sides = append(h.Sides[:room-1], Side{Tone: "truth", Label: i18n.New("more holders", "其他持有者"), Value: who(holders[room-1:])})
	}
	if len(holders) == 0 {
		h.Sides = []Side{{Tone: "truth", Label: b.storeLabel(), Value: who(nil), Note: i18n.New("no row is locked", "没有行被锁住")}}
	}
	if len(waiters) > 0 {
		h.Sides = append(h.Sides, Side{Tone: "belief", Label: i18n.New("waiting", "等待中"), Value: who(waiters), Note: clipf("for %s", "等待 %s", some(wanted))})
	}
	return h
}

// holderSide lists what a session holds. If brief, it names the latest row and counts the rest.
func holderSide(s *trace.SessionChange, brief bool) Side {
	latest := 0
	rows := make([]i18n.Text, len(s.Holds))
	for i, text := range s.Holds {
		rows[i] = rowName(heldFact(s, i), text)
		if heldFact(s, i).ID() == "row" {
			latest = i
		}
	}
	side := Side{Tone: "truth", Label: clipf("%s has", "%s 持有", s.Name), Value: some(rows)}
	if brief && len(rows) > 1 {
		side.Value = clipf("%s +%d", "%s +%d", rows[latest], len(rows)-1)
	}
	if s.Waits != "" {
		side.Note = waitText(s)
	}
	return side
}

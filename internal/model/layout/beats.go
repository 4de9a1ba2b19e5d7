package layout

import (
	"cmp"
	"slices"
	"sort"
	"unicode/utf8"

	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// room is the least distance that a beat would like to keep from its neighbours, in columns of a
// terminal. Across a brief gap only the brief ones count, so noise gets no room.
type room struct{ before, after, briefBefore, briefAfter float64 }

func (r room) or(o room) room {
	return room{max(r.before, o.before), max(r.after, o.after), max(r.briefBefore, o.briefBefore), max(r.briefAfter, o.briefAfter)}
}

// slight reports whether a beat needs no more than a column of its own.
func (r room) slight() bool { return r.before <= glance.before }

// briefGap is the length of a few round trips, in ms.
const briefGap = 5

var (
	glance   = room{before: 1}
	change   = room{before: 4, after: 2, briefBefore: 2}
	cause    = room{before: 6, after: 9, briefBefore: 2}
	decisive = room{before: 9, after: 11, briefBefore: 9} // the millisecond before it is the story
	labelled = room{before: 7, after: 7, briefBefore: 7}
	woken    = room{before: 4, after: 24, briefBefore: 1, briefAfter: 24}
)

// rooms holds the incidents that are beats. The others lie where their time puts them.
var rooms = map[scene.IncidentKind]room{
	scene.IncidentCrash: decisive, scene.IncidentPause: cause,
	scene.IncidentFault: cause, scene.IncidentPromotion: cause,
	scene.IncidentDecisive: change, scene.IncidentExpiry: change,
	scene.IncidentWrite: change, scene.IncidentBlocked: change,
	scene.IncidentRepair: glance, scene.IncidentExit: decisive,
}

// beat is an instant, or a part of one, that gets a position of its own on the axis.
type beat struct {
	room
	step  int // its first
	at    float64
	moves uint16 // a bit for each line that moves
	late  bool   // it follows the story
}

// storyBit stands in for a line that moves, so that requests of one instant do not share a column.
const storyBit = 1 << 15

// beats returns the beats of the scale in order. A line that moves twice in one instant makes two.
func (s Scale) beats() []beat {
	var all []beat
	add := func(step int, r room, moves uint16) {
		if step <= s.Last {
			all = append(all, beat{r, step, s.run.Steps[step].At, moves, step > s.StoryEnd})
		}
	}
	for _, step := range []int{s.StoryEnd, s.Last} {
		add(step, room{}, 0)
	}
	s.addChanges(add)
	s.addCauses(func(step int, r room) { add(step, r, 0) })
	s.addStory(func(step int, r room) { add(step, r, storyBit) })
	s.addRows(func(step int, r room) { add(step, r, 0) })
	s.addWatches(add)
	for _, g := range s.run.Ghosts {
		step := sort.Search(len(s.run.Steps), func(i int) bool { return s.run.Steps[i].At >= g.Due })
		if g.Step <= s.Last && step > g.Step {
			all = append(all, beat{cause.or(room{before: 15}), step, g.Due, 0, g.Step > s.StoryEnd})
		}
	}
	slices.SortStableFunc(all, func(a, b beat) int { return cmp.Or(cmp.Compare(a.at, b.at), a.step-b.step) })
	beats := []beat{{}}
	for _, b := range all {
		last := &beats[len(beats)-1]
		apart := (b.moves|last.moves)&storyBit != 0 && b.moves != 0 && last.moves != 0 && b.step != last.step
		movesAgain := b.moves&last.moves != 0
		firstMove := len(beats) == 1 && b.moves != 0
		if b.at > last.at || apart || movesAgain || firstMove {
			beats = append(beats, b)
		} else {
			last.room, last.moves = last.or(b.room), last.moves|b.moves
		}
	}
	return beats
}

// addChanges adds the stops, and the steps at which a lock changes hands.
func (s Scale) addChanges(add func(step int, r room, moves uint16)) {
	for _, stop := range s.run.Stops {
		add(stop.Step, glance, 0)
	}
	for i, line := range s.run.Lines {
		for j, c := range line.Lane[1:] {
			inCrowd := func(j int) bool {
				return j >= 0 && j < len(line.Lane) && s.run.RoleOf(line.Lane[j].Value) == scene.RoleCrowd
			}
			betweenMembers := inCrowd(j) && inCrowd(j+2) || inCrowd(j-1) && inCrowd(j+1)
			if betweenMembers {
				continue // it passes from one member to the next, and the rows need the room
			}
			if c.Value == scene.None || line.Own {
				add(c.Step, glance, 0)
			} else {
				add(c.Step, change, 1<<i)
			}
		}
	}
	for _, lane := range s.run.Lanes {
		for _, c := range lane.Has {
			add(c.Step, glance.or(room{briefBefore: 1}), 0)
		}
		for _, c := range lane.Mode {
			if !c.Value.IsZero() && !lane.Mode.At(c.Step-1).IsZero() { // the new mode needs its name
				add(c.Step, labelled.or(room{briefAfter: labelled.after}), 0)
			}
		}
		for _, c := range lane.Status {
			if len(s.run.Lines) == 0 {
				add(c.Step, glance, 0)
			}
		}
	}
}

// addCauses adds the steps that leave a sign with a label.
func (s Scale) addCauses(add func(step int, r room)) {
	wakes := 0
	for _, in := range s.run.Incidents {
		r, isBeat := rooms[in.Kind]
		switch {
		case in.Kind == scene.IncidentWake && wakes == 0 && s.run.Watches != nil && !hasState(s.run),
			in.Kind == scene.IncidentBlocked && in.Tone == scene.ToneWrong:
			wakes++
			add(in.Step, woken.or(r))
		case isBeat && s.run.RoleOf(in.Lane) != scene.RoleCrowd:
			add(in.Step, r)
		}
	}
	for _, p := range s.run.Paths {
		if !p.Lost {
			add(p.Step, change)
			add(p.Arrives, change)
		} else if p.Copy {
			add(p.Arrives, room{before: 18, briefBefore: 18})
		}
	}
	for _, g := range s.run.Gauges {
		for i, l := range g.Leases[1:] {
			if g.Leases[i].Expires == 0 && g.Leases[i].End == l.Step {
				add(l.Step, labelled)
			}
		}
	}
	for _, lane := range s.run.Lanes {
		for _, tag := range lane.Tags {
			add(tag.Step, labelled)
		}
	}
}

// addStory adds the requests and turns that the narration mentions.
func (s Scale) addStory(add func(step int, r room)) {
	for _, in := range s.run.Incidents {
		switch {
		case in.Kind == scene.IncidentIdle, prepares(s.run, in):
		case in.Kind == scene.IncidentDecisive:
			if hasState(s.run) && s.run.RoleOf(in.To) == trace.RoleResource {
				add(in.Step, room{before: change.before, briefBefore: change.before})
			}
		case needsLabel(s.run, in):
			add(in.Step, labelled.or(room{briefAfter: change.after + 1}))
		}
	}
}

// mostChanges is the number of values up to which each one of a row matters.
const mostChanges = 10

// addRows leaves room for the values of the rows that change only a few times, and for the long
// values of resources.
func (s Scale) addRows(add func(step int, r room)) {
	const longValue, widest = 7, 12 // columns
	rows := slices.Clone(s.run.Rows)
	for _, lane := range s.run.Lanes {
		long := func(c timeline.Change[scene.Value]) bool { return len(c.Value.Text.En) > longValue }
		if lane.Role == trace.RoleResource && slices.ContainsFunc(lane.Value, long) {
			rows = append(rows, scene.Row{Value: lane.Value})
		}
	}
	for _, row := range rows {
		if row.Kind == scene.RowToken || len(row.Value) > mostChanges {
			continue
		}
		for i, c := range row.Value {
			r := change
			r.after = float64(min(utf8.RuneCountInString(c.Value.Text.En), widest) + 1)
			if i+1 < len(row.Value) && s.run.Steps[row.Value[i+1].Step].At-s.run.Steps[c.Step].At <= briefGap {
				r.briefAfter = r.after
			}
			add(c.Step, r)
		}
	}
}

// addWatches gives each watch on a waiter a column of its own, so that a queue makes a staircase.
func (s Scale) addWatches(add func(step int, r room, moves uint16)) {
	const hook = 2 // columns
	for i, w := range s.run.Watches {
		switch {
		case i > 0 && s.run.Watches[i-1].On == w.On: // they may share a column
		case s.run.Lanes[w.On].Status.At(w.Step) == scene.StatusWaits:
			add(w.Step, room{before: hook, briefBefore: hook}, storyBit)
		default:
			add(w.Step, room{before: hook}, 0)
		}
	}
}

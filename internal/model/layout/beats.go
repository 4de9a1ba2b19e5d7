package layout

import "github.com/lockstep-sim/lockstep/internal/model/scene"

// Rank says how much a step needs a position of its own on the axis.
type Rank uint8

// The ranks.
const (
	Passing Rank = iota // it lies between its neighbours
	Minor               // it may share a position
	Major
)

// Incidents of these kinds are beats only if a run has no more of them than this. A grant
// and overdue work are minor beats in any case, as changes of a status.
var mostBeats = map[scene.IncidentKind]int{
	scene.IncidentRenewal: 15, scene.IncidentRefusal: 8, scene.IncidentWake: 30, scene.IncidentLoss: 12,
	scene.IncidentGrant: 0, scene.IncidentOverdue: 0,
}

// Beat is an instant, or a part of one, that gets a position on the axis. The steps between two
// beats may be folded.
type Beat struct {
	First, Last int // steps
	At          float64
	Rank        Rank
	Moves       uint16  // a bit for each line that moves
	Weight      float64 // its claim to the spare room before it
	stop        bool
}

// Beats returns the beats from a step to the scale's last; those two are beats themselves. A line
// that moves twice in one instant makes two.
func (s Scale) Beats(first int) []Beat {
	notes := notesOf(s.run)
	beats := []Beat{{First: first, Last: first, At: s.run.Steps[first].At, Rank: Major, Moves: notes[first].Moves}}
	for step := first + 1; step <= s.Last; step++ {
		n, b := notes[step], &beats[len(beats)-1]
		n.First, n.Last, n.At = step, step, s.run.Steps[step].At
		switch {
		case n.Rank == Passing && step < s.Last:
		case n.At == b.At && n.Moves&b.Moves == 0 && (len(beats) > 1 || n.Moves == 0):
			b.Last, b.Rank, b.stop, b.Moves = step, max(b.Rank, n.Rank), b.stop || n.stop, b.Moves|n.Moves
		default:
			beats = append(beats, n)
		}
	}
	s.weigh(beats)
	return beats
}

// notesOf returns, for each step, the beat that it would make by itself.
func notesOf(run *scene.Run) []Beat {
	notes := make([]Beat, len(run.Steps))
	raise := func(step int, r Rank) { notes[step].Rank = max(notes[step].Rank, r) }
	for _, s := range run.Stops {
		notes[s.Step].Rank, notes[s.Step].stop = Major, true
	}
	for _, q := range run.Questions {
		raise(max(q.Step-1, 0), Major)
	}
	for _, v := range run.Violations {
		raise(v.Step, Major)
	}
	count := map[scene.IncidentKind]int{}
	for _, in := range run.Incidents {
		count[in.Kind]++
	}
	for _, in := range run.Incidents {
		if most, limited := mostBeats[in.Kind]; !limited {
			raise(in.Step, Major)
		} else if count[in.Kind] <= most {
			raise(in.Step, Minor)
		}
	}
	for i, line := range run.Lines {
		lane := line.Lane[0].Value
		for _, c := range line.Lane[1:] {
			if raise(c.Step, Major); c.Value != lane && c.Value != scene.None && !line.Own {
				lane = c.Value
				notes[c.Step].Moves |= 1 << i
			}
		}
	}
	for _, lane := range run.Lanes {
		for _, c := range lane.Status {
			raise(c.Step, Minor)
		}
		for _, c := range lane.Has {
			raise(c.Step, Minor)
		}
	}
	if run.Crowd != nil {
		for _, c := range run.Crowd.Herd {
			raise(c.Step, Minor)
		}
	}
	return notes
}

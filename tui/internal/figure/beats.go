package figure

import (
	"github.com/lockstep-sim/lockstep/internal/model/scene"
)

// rank says how much a step needs a column of its own.
type rank uint8

const (
	passing rank = iota // it lies between its neighbours
	minor               // it may share a column
	major
)

// Incidents of these kinds are beats only if a run has no more of them than this. A grant
// and overdue work are minor beats in any case, as changes of a status.
var mostBeats = map[scene.IncidentKind]int{
	scene.IncidentRenewal: 15, scene.IncidentRefusal: 8, scene.IncidentWake: 30, scene.IncidentLoss: 12,
	scene.IncidentGrant: 0, scene.IncidentOverdue: 0,
}

// beat is an instant, or a part of one, that gets a column.
type beat struct {
	first, last int // steps
	at          float64
	rank        rank
	stop        bool
	moves       uint16 // a bit for each line that moves
	least       int    // columns from the previous beat
}

// notes returns, for each step, the beat that it would make by itself.
func (f *Figure) notes() []beat {
	run := f.run
	notes := make([]beat, len(run.Steps))
	raise := func(step int, r rank) { notes[step].rank = max(notes[step].rank, r) }
	for _, s := range run.Stops {
		notes[s.Step].rank, notes[s.Step].stop = major, true
	}
	for _, q := range run.Questions {
		raise(max(q.Step-1, 0), major)
	}
	for _, v := range run.Violations {
		raise(v.Step, major)
	}
	count := map[scene.IncidentKind]int{}
	for _, in := range run.Incidents {
		count[in.Kind]++
	}
	for _, in := range run.Incidents {
		if most, limited := mostBeats[in.Kind]; !limited {
			raise(in.Step, major)
		} else if count[in.Kind] <= most {
			raise(in.Step, minor)
		}
	}
	for i, line := range f.lines {
		for j := 1; j < len(line); j++ {
			if raise(line[j].Step, major); line[j].Value.lane != line[j-1].Value.lane && !run.Lines[i].Own {
				notes[line[j].Step].moves |= 1 << i
			}
		}
	}
	for _, lane := range run.Lanes {
		for _, c := range lane.Status {
			raise(c.Step, minor)
		}
		for _, c := range lane.Has {
			raise(c.Step, minor)
		}
	}
	if run.Crowd != nil {
		for _, c := range run.Crowd.Herd {
			raise(c.Step, minor)
		}
	}
	return notes
}

// beats returns the beats of the steps from first to last, which are beats themselves. A line
// that moves twice in one instant makes two.
func (f *Figure) beats(first, last int) []beat {
	notes := f.notes()
	beats := []beat{{first: first, last: first, at: f.run.Steps[first].At, rank: major, moves: notes[first].moves}}
	for step := first + 1; step <= last; step++ {
		n, b := notes[step], &beats[len(beats)-1]
		n.first, n.last, n.at = step, step, f.run.Steps[step].At
		switch {
		case n.rank == passing && step < last:
		case n.at == b.at && n.moves&b.moves == 0 && (len(beats) > 1 || n.moves == 0):
			b.last, b.rank, b.stop, b.moves = step, max(b.rank, n.rank), b.stop || n.stop, b.moves|n.moves
		default:
			beats = append(beats, n)
		}
	}
	return beats
}

// space sets the least distances: one column for a beat, and two between the moves of a line.
// A minor beat needs none if it is at most near ms from a neighbour.
func space(beats []beat, near float64) {
	var moved [16]int // by line: the column of its last move, plus 2
	column := 0
	for i := 1; i < len(beats); i++ {
		b, before := &beats[i], &beats[i-1]
		b.least = 1
		if b.at-before.at <= near && (b.rank < major || before.rank < major && before.least > 0) {
			b.least = 0
		}
		for line := range moved {
			if before.moves&(1<<line) != 0 {
				moved[line] = column + 2
			}
			if b.moves&(1<<line) != 0 {
				b.least = max(b.least, moved[line]-column)
			}
		}
		column += b.least
	}
}

// needed returns the columns that the beats up to a step need at least.
func needed(beats []beat, step int) (columns int) {
	for _, b := range beats {
		if b.first <= step {
			columns += b.least
		}
	}
	return columns
}

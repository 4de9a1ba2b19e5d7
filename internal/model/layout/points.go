package layout

import (
	"math"

	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// addPoints gives their lines to the signs whose other fields say where they run.
func (p planner) addPoints() {
	for i := range p.Signs {
		switch s := &p.Signs[i]; s.Style {
		case StyleBlocked:
			s.Points = p.waitPoints(s)
		case StyleHeap:
			s.Points = p.heapPoints(s)
		case StyleAccess, StyleWritten:
			s.Points = p.accessPoints(s)
		}
	}
}

// waitPoints leads from a waiter to its blocker. The arrows of a deadlock begin in one step, so they step
// aside. Any other wait has an arrow only if it takes time.
func (p planner) waitPoints(s *Sign) []Point {
	const upAside, downAside = 0.9, 1.7
	from, deadlock := p.point(s.Step, s.Lane, level), s.Tone == scene.ToneWrong
	if s.To == scene.None || s.To == s.Lane || !deadlock && !p.lasts(s.Step, s.End, 0) {
		return []Point{from}
	}
	turn, to := from, p.point(s.Step, s.To, facing(s.To, s.Lane))
	switch {
	case !deadlock:
		return []Point{from, to}
	case s.To < s.Lane:
		turn.DX, to.DX = upAside, upAside
	default:
		turn.DX, to.DX = downAside, downAside
	}
	return []Point{from, turn, to}
}

// heapPoints outlines an area that is as high as the number of a crowd's waiters.
func (p planner) heapPoints(s *Sign) []Point {
	const floor = 0.65 // below the lane's line; the largest crowd reaches as far above it
	share := float64(s.Count) / float64(p.run.Crowd.Peak)
	top := Row{Lanes: math.Round(100*floor*(1-2*share)) / 100}
	end := min(s.End, len(p.run.Steps)-1)
	return []Point{p.point(s.Step, s.Lane, Row{Lanes: floor}), p.point(s.Step, s.Lane, top), p.point(end, s.Lane, top)}
}

// accessPoints leads from a client to the resource that executes its request, unless a path does.
func (p planner) accessPoints(s *Sign) []Point {
	client, sent := p.run.Steps[s.Step].Peer, p.departure(s.Step)
	to := p.point(s.Step, s.Lane, level)
	if p.run.RoleOf(client) != trace.RoleClient || sent == 0 {
		return []Point{to}
	}
	return []Point{p.point(sent, client, facing(client, s.Lane)), to}
}

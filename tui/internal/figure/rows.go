package figure

import (
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Density says how much room the rows get.
type Density int

// The densities, from the least room to the most.
const (
	Tight  Density = iota // one row for each lane
	Spaced                // gaps, which hold the labels
	Ruled                 // also a ruler under the times
	Thick                 // also bars that are two rows high, on terminals that show bands
)

// The rows of a crowd, including that of its caption.
const (
	minCrowdRows = 3
	maxCrowdRows = 13
)

// rows positions the lanes.
type rows struct {
	y      []int // by lane; a crowd's first row
	label  []int // by lane: the row above it that holds its labels, or -1
	crowd  int   // the number of the crowd's rows
	ruler  int   // its row, or -1
	top    int   // the first row below the times and the ruler
	thick  bool
	height int
}

// Height returns the least number of rows that a run takes at a density.
func Height(run *scene.Run, d Density) int { return layOutRows(run, d, 0, false).height }

// layOutRows gives spare rows to a crowd, or else to the gaps between the lanes.
func layOutRows(run *scene.Run, d Density, spare int, bare bool) rows {
	r := stack(run, d, bare, minCrowdRows, false)
	if run.Crowd != nil {
		return stack(run, d, bare, min(minCrowdRows+spare, maxCrowdRows, minCrowdRows+run.Crowd.Peak/4), false)
	}
	if airy := stack(run, d, bare, 0, true); d > Tight && airy.height <= r.height+spare {
		return airy
	}
	return r
}

// stack places the lanes from the top.
func stack(run *scene.Run, d Density, bare bool, crowd int, airy bool) rows {
	r := rows{crowd: crowd, ruler: -1, thick: d == Thick && run.Crowd == nil}
	if !bare {
		r.top = 1
		if d >= Ruled {
			r.ruler, r.top = 1, 2
		}
	}
	y := r.top
	for i, lane := range run.Lanes {
		label := -1
		if gap := gapBefore(run, i, d, airy); gap > 0 {
			y += gap
			label = y - 1
		}
		height := 1
		switch {
		case lane.Role == scene.RoleCrowd:
			height = crowd
		case lane.Role == trace.RoleClient && r.thick:
			y, height = y+1, 2
		}
		r.y, r.label, y = append(r.y, y), append(r.label, label), y+height
	}
	r.height = y
	return r
}

// gapBefore returns the blank rows above a lane.
func gapBefore(run *scene.Run, lane int, d Density, airy bool) int {
	const few = 2 // clients that may get wider gaps
	switch role := run.Lanes[lane].Role; {
	case d == Tight:
		return 0
	case lane == 0:
		return 1
	case run.Crowd != nil:
		return min(int(d-Spaced), 1)
	case role == trace.RoleClient || run.Lanes[lane-1].Role == trace.RoleClient:
		if airy && d < Thick && (len(run.Lanes) <= few || run.Lanes[few].Role != trace.RoleClient) {
			return 2
		}
		return 1
	case role == trace.RoleResource && lane-1 == run.Home, airy && d == Thick:
		return 1
	}
	return 0
}

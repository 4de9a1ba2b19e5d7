package figure

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/layout"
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

// Heights in rows.
const (
	minCrowdRows = 2
	maxCrowdRows = 7
	tallGauge    = 3 // one row barely shows what a renewal refills
)

// hidden stands for a row that the figure does not have.
const hidden = -1

// rows positions the lanes.
type rows struct {
	y       []int // by lane; a crowd's first row, and a gauge's last
	top     []int // by lane: its first row
	end     []int // by lane: the row after its last
	gaps    []int // by lane: the blank rows before it; one more for those after the last lane
	crowd   int   // the number of the crowd's rows
	peak    int   // the largest count of a crowd
	gauged  []int // the lanes with a gauge
	doubled []int // the lanes with a second row
	gauge   int   // the number of a gauge's rows
	ruler   int   // its row
	first   int   // the first row below the times and the ruler
	thick   bool
	height  int
}

// above returns the blank row above a lane.
func (r *rows) above(lane int) int {
	if r.gaps[lane] == 0 {
		return hidden
	}
	return r.top[lane] - 1
}

// under returns the blank row under a lane.
func (r *rows) under(lane int) int {
	if r.gaps[r.next(lane)] == 0 {
		return hidden
	}
	return r.end[lane]
}

// isGap reports whether a row belongs to no lane.
func (r *rows) isGap(y int) bool {
	for lane := range r.y {
		if r.top[lane] <= y && y < r.end[lane] {
			return false
		}
	}
	return true
}

// next returns the next lane that has a row, or the number of lanes.
func (r *rows) next(lane int) int {
	for lane++; lane < len(r.y) && r.y[lane] == hidden; {
		lane++
	}
	return lane
}

// Height returns the least number of rows that a run takes with some options.
func Height(l *layout.Figure, o Options) int {
	o.Spare = 0
	return layOutRows(l.Scene, signsOf(l, o), o).height
}

// layOutRows grants the wishes that a density includes, and then the others as far as spare rows allow.
func layOutRows(run *scene.Run, signs []*sign, o Options) rows {
	n := len(run.Lanes)
	r := rows{y: make([]int, n), gaps: make([]int, n+1), crowd: minCrowdRows, gauge: 1, ruler: hidden}
	r.thick = o.Density == Thick && run.CrowdLane() == scene.None
	for _, s := range signs {
		r.peak = max(r.peak, s.Count)
		if s.Shape == layout.CellGauge && !slices.Contains(r.gauged, s.lane) {
			r.gauged = append(r.gauged, s.lane)
		}
		if s.Row > 0 {
			r.doubled = append(r.doubled, s.lane)
		}
	}
	if !o.Bare {
		r.first = 1
		if o.Density >= Ruled {
			r.ruler, r.first = 1, 2
		}
	}
	for i := range run.Lanes {
		if needless(run, signs, i) {
			r.y[i] = hidden
		}
	}
	needs, wishes := r.wishes(run, signs)
	if o.Density == Tight {
		needs, wishes = nil, append(needs, wishes...)
	}
	for _, grant := range needs {
		grant(&r)
	}
	r.stack(run)
	most := r.height + o.Spare
	for _, grant := range wishes {
		more := r
		more.y, more.gaps = slices.Clone(r.y), slices.Clone(r.gaps)
		grant(&more)
		if more.stack(run); more.height <= most {
			r = more
		}
	}
	return r
}

// needless reports whether a lane has nothing to show: that of a free lock, which can lie in the
// primary's row, and that of sentinels to which nothing happens.
func needless(run *scene.Run, signs []*sign, lane int) bool {
	if run.Lanes[lane].Role == trace.RoleMonitor {
		return !slices.ContainsFunc(signs, func(s *sign) bool { return s.lane == lane })
	}
	return lane == run.Home && len(run.Primary) > 0
}

// wishes returns the changes that give the labels their rows, and those that add air. Both begin
// with the most useful.
func (r *rows) wishes(run *scene.Run, signs []*sign) (needs, wishes []func(*rows)) {
	var paths, copies, copied, clients, servers, leases, resources []int // the lanes after the gaps
	for _, s := range signs {
		switch s.Shape {
		case layout.CellPath, layout.CellCutPath:
			paths = append(paths, r.pathGap(s))
		case layout.CellGhostPath:
			copies, copied = append(copies, r.next(s.lane)), append(copied, s.to)
		}
	}
	for i, lane := range run.Lanes {
		switch next := r.next(i); {
		case lane.Role == trace.RoleResource && run.RoleOf(i-1) != lane.Role:
			resources = append(resources, i)
		case lane.Role != trace.RoleClient && lane.Role != scene.RoleCrowd || next == len(run.Lanes):
		case run.Lanes[next].Role == trace.RoleClient || run.Lanes[next].Role == scene.RoleCrowd:
			clients = append(clients, next)
		default:
			servers = append(servers, next)
		}
	}
	if len(r.gauged) == 1 {
		leases = []int{r.next(r.gauged[0])}
	}
	gap := func(height int, lanes ...[]int) func(*rows) {
		return func(r *rows) {
			for _, lane := range slices.Concat(lanes...) {
				if lane == len(r.y) || r.y[lane] != hidden {
					r.gaps[lane] = max(r.gaps[lane], height)
				}
			}
		}
	}
	first := []int{0}
	needs = []func(*rows){gap(1, paths), gap(1, first), gap(1, clients), gap(1, servers), gap(1, leases)}
	wishes = []func(*rows){gap(1, resources), gap(2, copies), gap(1, copied)}
	if r.peak > 0 {
		grow := func(r *rows) { r.crowd = min(r.crowd+1, maxCrowdRows, minCrowdRows+r.peak/4) }
		wishes = append(wishes, slices.Repeat([]func(*rows){grow}, maxCrowdRows-minCrowdRows)...)
	}
	if len(r.gauged) == 1 && slices.ContainsFunc(signs, func(s *sign) bool { return s.Refilled }) {
		wishes = append(wishes, func(r *rows) { r.gauge = tallGauge })
	}
	if wishes = append(wishes, gap(2, first), gap(2, clients, servers), gap(2, resources)); !r.thick {
		wishes = append(wishes, gap(3, clients, servers))
	}
	return needs, wishes
}

// pathGap returns the lane after the gap in which a path runs.
func (r *rows) pathGap(s *sign) int {
	if s.to > s.lane {
		return r.next(s.lane)
	}
	return s.lane
}

// stack places the lanes from the top.
func (r *rows) stack(run *scene.Run) {
	r.top, r.end = slices.Clone(r.y), slices.Clone(r.y)
	y := r.first
	for i, lane := range run.Lanes {
		if r.y[i] == hidden {
			continue
		}
		before, after := 0, 0
		switch {
		case lane.Role == scene.RoleCrowd:
			after = r.crowd - 1
		case lane.Role == trace.RoleClient && r.thick:
			before, after = 1, 1
		case slices.Contains(r.doubled, i):
			after = 1
		case slices.Contains(r.gauged, i):
			before = r.gauge - 1
		}
		r.top[i] = y + r.gaps[i]
		r.y[i] = r.top[i] + before
		y = r.y[i] + after + 1
		r.end[i] = y
	}
	r.height = y + r.gaps[len(run.Lanes)]
}

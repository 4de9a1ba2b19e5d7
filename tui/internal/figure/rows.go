package figure

import (
	"slices"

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
	y      []int // by lane; a crowd's first row, and a gauge's last
	top    []int // by lane: its first row
	end    []int // by lane: the row after its last
	gaps   []int // by lane: the blank rows before it; one more for those after the last lane
	crowd  int   // the number of the crowd's rows
	gauge  int   // the number of a gauge's rows
	ruler  int   // its row
	first  int   // the first row below the times and the ruler
	thick  bool
	height int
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

// next returns the next lane that has a row, or the number of lanes.
func (r *rows) next(lane int) int {
	for lane++; lane < len(r.y) && r.y[lane] == hidden; {
		lane++
	}
	return lane
}

// Height returns the least number of rows that a run takes at a density.
func Height(run *scene.Run, d Density) int {
	return layOutRows(run, run.Gauges, Options{Density: d}).height
}

// layOutRows grants the wishes that a density includes, and then the others as far as spare rows allow.
func layOutRows(run *scene.Run, gauges []scene.Gauge, o Options) rows {
	n := len(run.Lanes)
	r := rows{y: make([]int, n), gaps: make([]int, n+1), crowd: minCrowdRows, gauge: 1, ruler: hidden, thick: o.Density == Thick && run.Crowd == nil}
	if !o.Bare {
		r.first = 1
		if o.Density >= Ruled {
			r.ruler, r.first = 1, 2
		}
	}
	for i := range run.Lanes {
		if needless(run, i) {
			r.y[i] = hidden
		}
	}
	needs, wishes := r.wishes(run, gauges)
	if o.Density == Tight {
		needs, wishes = nil, append(needs, wishes...)
	}
	for _, grant := range needs {
		grant(&r)
	}
	r.stack(run, gauges)
	most := r.height + o.Spare
	for _, grant := range wishes {
		more := r
		more.y, more.gaps = slices.Clone(r.y), slices.Clone(r.gaps)
		grant(&more)
		if more.stack(run, gauges); more.height <= most {
			r = more
		}
	}
	return r
}

// needless reports whether a lane has nothing to show: that of a free lock, which can lie in the
// primary's row, and that of sentinels to which nothing happens.
func needless(run *scene.Run, lane int) bool {
	if run.Lanes[lane].Role == trace.RoleMonitor {
		return !slices.ContainsFunc(run.Incidents, func(in scene.Incident) bool { return in.Lane == lane })
	}
	return lane == run.Home && len(run.Primary) > 0
}

// wishes returns the changes that give the labels their rows, and those that add air. Both begin
// with the most useful.
func (r *rows) wishes(run *scene.Run, gauges []scene.Gauge) (needs, wishes []func(*rows)) {
	var paths, copies, copied, clients, servers, leases, resources []int // the lanes after the gaps
	for _, p := range run.Paths {
		if !p.Lost || p.Copy {
			paths = append(paths, r.pathGap(p))
		}
	}
	for _, g := range run.Ghosts {
		if run.RoleOf(g.From) == trace.RoleStore {
			copies, copied = append(copies, r.next(g.From)), append(copied, g.To...)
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
	if len(gauges) == 1 {
		leases = []int{r.next(gauges[0].Lane)}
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
	if run.Crowd != nil {
		grow := func(r *rows) { r.crowd = min(r.crowd+1, maxCrowdRows, minCrowdRows+run.Crowd.Peak/4) }
		wishes = append(wishes, slices.Repeat([]func(*rows){grow}, maxCrowdRows-minCrowdRows)...)
	}
	if len(gauges) == 1 && gauges[0].Renewed {
		wishes = append(wishes, func(r *rows) { r.gauge = tallGauge })
	}
	if wishes = append(wishes, gap(2, first), gap(2, clients, servers), gap(2, resources)); !r.thick {
		wishes = append(wishes, gap(3, clients, servers))
	}
	return needs, wishes
}

// pathGap returns the lane after the gap in which a path runs.
func (r *rows) pathGap(p scene.Path) int {
	if p.To > p.From {
		return r.next(p.From)
	}
	return p.From
}

// stack places the lanes from the top.
func (r *rows) stack(run *scene.Run, gauges []scene.Gauge) {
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
		case len(lane.TopToken) > 0:
			after = 1
		case len(gauges) > 0 && gauges[0].Lane == i:
			before = r.gauge - 1
		}
		r.top[i] = y + r.gaps[i]
		r.y[i] = r.top[i] + before
		y = r.y[i] + after + 1
		r.end[i] = y
	}
	r.height = y + r.gaps[len(run.Lanes)]
}

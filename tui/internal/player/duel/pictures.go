package duel

import (
	"slices"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
)

// keptPictures is the number of pictures that a visit remembers, so that an undo rarely needs a run.
const keptPictures = 24

// pictures holds the timelines of the latest positions, the last one shown at the end.
type pictures []*runscreen.Picture

// ShowKnownPicture makes the picture of a screen's position the shown one, and reports whether there is one.
func (d *State) ShowKnownPicture(s *route.Screen) bool {
	moves := d.Game(s).Played()
	i := slices.IndexFunc(d.pictures, func(p *runscreen.Picture) bool { return p.Board == s.Board && p.Moves == moves })
	if i < 0 {
		return false
	}
	p := d.pictures[i]
	d.pictures = append(slices.Delete(d.pictures, i, i+1), p)
	return true
}

// ShowPicture makes a new picture the shown one.
func (d *State) ShowPicture(p *runscreen.Picture) {
	d.pictures = append(d.pictures, p)
	d.pictures = slices.Delete(d.pictures, 0, max(len(d.pictures)-keptPictures, 0))
}

// shown returns the picture to draw on a board, or nil. While the next one is made, that is the one before it.
func (ps pictures) shown(board int) *runscreen.Picture {
	if len(ps) == 0 || ps[len(ps)-1].Board != board {
		return nil
	}
	return ps[len(ps)-1]
}

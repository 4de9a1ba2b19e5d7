package planner

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/base/lessonid"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
)

// The time that the slides of a duel take, besides [perStop].
const (
	perTitle  = 15 * time.Second // to read the lesson's question
	perSlide  = 40 * time.Second // to let the room guess, or to read a patch and its verdict
	perSheet  = time.Minute      // to go through a whole function
	perBallot = 80 * time.Second // to read the patches, think, and count hands
	perBoard  = 80 * time.Second // to let the room call the moves of a win
)

// depth says how much of a duel's route gets slides. The failure always builds up stop by stop.
type depth int

const (
	essentials depth = iota // up to the fix, with no code but the patches
	withSheet               // also sheets of code, but no two in a row
	allSheets               // all sheets before the fix
	wholeRoute              // also the runs after the vote, and the code after the fix
)

// duel gives a part as much of its lesson's attack and patches as fits its minutes.
func (s *shelf) duel(ctx context.Context, part *agenda.Part, src source) error {
	m, err := s.lessons.Activities(ctx, src.name)
	switch {
	case err != nil:
		return err
	case m == nil || m.Attack() == nil && m.Puzzle == nil:
		return fmt.Errorf("%s has no move", src.name)
	case m.Puzzle != nil && len(m.Patches) == 0:
		return fmt.Errorf(`%s has no patches to vote on: write "puzzle %s"`, src.name, lessonid.Short(src.name))
	}
	if m.Puzzle != nil {
		if part.Puzzle, err = s.puzzle(ctx, source{name: src.name}); err != nil {
			return err
		}
	}
	part.Compares, part.Needs = len(src.variants) > 0, perDuel
	least := essentials
	if slices.ContainsFunc(part.Further, isFor(codeSlide)) {
		least = withSheet
	}
	var row *slideRow
	for d := wholeRoute; d >= least; d-- {
		row = layOut(m, d)
		part.Duel = &row.Duel
		if duelTime(part) <= time.Duration(part.Minutes)*time.Minute {
			break
		}
	}
	placeNotes(part, row.named, s.lang)
	return nil
}

// duelTime returns how long all slides of a part with a duel take.
func duelTime(p *agenda.Part) (total time.Duration) {
	for i, b := range p.Duel.Slides {
		switch {
		case i == p.Duel.Vote:
			total += perBallot
		case b.Kind == route.KindPuzzle:
			total += perBoard
		case b.Kind == route.KindCode:
			total += perSheet
		case b.Kind == route.KindWhy && b.Step < p.Duel.Activities.Rounds[b.Round].Positions[b.Position].Stops[0]:
			total += perTitle
		case b.Kind == route.KindWhy:
			total += perStop
		default:
			total += perSlide
		}
	}
	if p.Compares {
		total += perStop
	}
	if p.Java {
		total += forJava
	}
	return total
}

// slideRow is a duel whose slides are being laid out.
type slideRow struct {
	agenda.Duel
	named map[slideName]int // indexes into the slides
}

func layOut(m *catalog.Activities, d depth) *slideRow {
	r := &slideRow{agenda.Duel{Activities: m}, map[slideName]int{}}
	for i, phase := range m.Phases {
		switch phase.Kind {
		case catalog.PhaseCode:
			anotherFollows := i+1 < len(m.Phases) && m.Phases[i+1].Kind == catalog.PhaseCode
			if d == essentials || d == withSheet && anotherFollows {
				continue
			}
			r.name(codeSlide)
			r.add(route.Screen{Kind: route.KindCode, Sheet: phase.Name}, 0)
		case catalog.PhaseRun:
			if i == 0 && m.Rounds[phase.Name].Positions[0].Stops[0] > 0 { // the slide with the lesson's question
				r.add(route.Screen{Kind: route.KindWhy, Round: phase.Name}, 0)
			}
			if _, fixed := r.named[fixSlide]; !fixed || d == wholeRoute {
				r.addStops(m.Rounds[phase.Name])
			}
		case catalog.PhaseFix:
			r.addStops(m.Rounds[phase.Name])
		case catalog.PhaseAttack:
			r.addAttack()
			if len(m.Patches) > 0 { // even if the route has no choice, because plans have notes for their letters
				r.addPatches()
			}
		case catalog.PhasePuzzle:
			r.addPuzzle()
		case catalog.PhaseBoards:
			r.addPatches()
		}
		if (phase.Kind == catalog.PhaseFix || phase.Kind == catalog.PhaseBoards) && d < wholeRoute {
			break
		}
	}
	if len(m.Patches) == 0 && !route.HasVariants(m.Phases) { // no verdict has made the point
		r.add(route.Screen{Kind: route.KindRemember}, 0)
	}
	r.nameOptions()
	return r
}

// nameOptions names the last slide of each option by its letter.
func (r *slideRow) nameOptions() {
	for i, o := range r.Options {
		r.named[slideName(agenda.Letter(i))] = o.Last
	}
}

// name gives the next slide a name, unless an earlier one has it.
func (r *slideRow) name(name slideName) {
	if _, taken := r.named[name]; !taken {
		r.named[name] = len(r.Slides)
	}
}

// add appends a slide, and returns its index.
func (r *slideRow) add(s route.Screen, position int) int {
	r.Slides = append(r.Slides, agenda.Slide{Screen: s, Position: position})
	return len(r.Slides) - 1
}

func (r *slideRow) addRun(round *catalog.Round, position int) int {
	return r.add(route.Screen{Kind: route.KindDial, Round: round.Name}, position)
}

// breakingPosition returns the position of the run in which the room sees the lock break.
func (r *slideRow) breakingPosition() int {
	return r.Activities.Rounds[r.Activities.BreakingRound()].Answer()
}

func (r *slideRow) addStops(round *catalog.Round) {
	position := round.PlayedPosition(r.breakingPosition())
	for _, step := range round.Positions[position].Stops {
		i := r.add(route.Screen{Kind: route.KindWhy, Round: catalog.RoundKey(round.Name)}, position)
		r.Slides[i].Step = step
	}
}

// addPuzzle adds the first board, and the timeline of its shortest win.
func (r *slideRow) addPuzzle() {
	r.name(attackSlide)
	r.add(route.Screen{Kind: route.KindPuzzle}, 0)
	r.addStops(r.Activities.Rounds[catalog.WinRound])
	r.named[resultSlide] = len(r.Slides) - 1
}

// addAttack adds a harmless run, above which the room guesses the attack, and then the failure.
// Without patches, that guess is the duel's vote.
func (r *slideRow) addAttack() {
	attack := r.Activities.Attack()
	r.name(attackSlide)
	guess := r.addRun(attack, 0)
	if len(r.Activities.Patches) > 0 {
		r.addFailure()
		return
	}
	r.Vote, r.named[voteSlide] = guess, guess
	for i, position := range ballot(r.Activities) {
		o := agenda.Option{Label: attack.Values[position], Right: attack.Positions[position].Breaks}
		if position == attack.Answer() {
			r.Answer = i
		} else {
			o.First = r.addRun(attack, position)
			o.Last = o.First
		}
		r.Options = append(r.Options, o)
	}
	r.Options[r.Answer].First = len(r.Slides)
	r.addFailure()
	r.Options[r.Answer].Last = len(r.Slides) - 1
}

// addFailure adds the stops of the run that answers the goal. If it has fewer than two, the whole run follows.
func (r *slideRow) addFailure() {
	attack := r.Activities.Attack()
	stops := len(attack.Positions[attack.Answer()].Stops)
	if stops > 0 {
		r.addStops(attack)
	}
	if stops < 2 {
		r.addRun(attack, attack.Answer())
	}
	r.named[resultSlide] = len(r.Slides) - 1
}

// ballot returns the positions to vote on, ascending: the places, or else the winning value and up to two
// harmless ones. It avoids the first value, whose run the room sees while it votes.
func ballot(d *catalog.Activities) []int {
	attack := d.Attack()
	var all, harmless []int
	for i, p := range attack.Positions {
		all = append(all, i)
		if !p.Breaks {
			harmless = append(harmless, i)
		}
	}
	if attack.Places {
		return all[1:]
	}
	if n := len(harmless); n > 2 {
		harmless = []int{harmless[1], harmless[(n+1)/2]}
	}
	return slices.Sorted(slices.Values(append(harmless, attack.Answer())))
}

// addPatches adds the vote, and then each patch's verdict with its timeline. The wrong patches come first, and the
// answer last.
func (r *slideRow) addPatches() {
	m := r.Activities
	r.name(voteSlide)
	r.Vote = r.add(route.Screen{Kind: route.KindPatches, Round: m.BreakingRound()}, r.breakingPosition())
	r.Answer, r.Options = m.RightPatch(), make([]agenda.Option, len(m.Patches))
	for _, right := range []bool{false, true} {
		for i, p := range m.Patches {
			if p.Right == right && i != r.Answer {
				r.addVerdict(i)
				r.addTimeline(p)
				r.Options[i].Last = len(r.Slides) - 1
			}
		}
	}
	r.name(fixSlide)
	r.addVerdict(r.Answer)
	r.addTimeline(m.Patches[r.Answer])
}

// addVerdict adds the slide that judges a patch, and makes it the patch's option.
func (r *slideRow) addVerdict(patch int) {
	p, slide := r.Activities.Patches[patch], r.add(route.Screen{Kind: route.KindVerdict, Patch: patch}, 0)
	r.Options[patch] = agenda.Option{Label: p.Label, Right: p.Right, First: slide, Last: slide}
}

// addTimeline adds the stops of a patch of a puzzle, if it has any.
func (r *slideRow) addTimeline(p catalog.Patch) {
	if r.Activities.Puzzle == nil {
		return
	}
	for _, name := range p.Rounds {
		r.addStops(r.Activities.Rounds[name])
	}
}

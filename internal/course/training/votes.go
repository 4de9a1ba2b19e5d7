package training

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/agenda"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

// chooseVotes gives each run that the plan marks its last question, which reaches furthest.
// If the plan names no variants, the first run that has a question gets one.
func chooseVotes(runs []agenda.Showing, src source, lang i18n.Lang) error {
	for i := range runs {
		r := &runs[i]
		all := catalog.TextIn(r.Recording, lang).Predictions
		marked := slices.ContainsFunc(src.votes, func(name string) bool { return strings.EqualFold(name, r.Variant.Name) })
		switch {
		case marked && len(all) == 0:
			return noQuestion(source{name: src.name, variants: []string{r.Variant.Name}}, nil)
		case marked:
			r.Asks = all[len(all)-1:]
		case len(src.variants) == 0 && len(all) > 0:
			r.Asks = all[len(all)-1:]
			return nil
		}
	}
	return nil
}

// move makes a lesson's first move the room's vote.
func (s *shelf) move(ctx context.Context, part *agenda.Part, src source) (err error) {
	moves := s.lessons.Moves(src.name)
	switch {
	case len(moves) == 0:
		return fmt.Errorf("%s has no move", src.name)
	case len(src.votes) > 0:
		return errors.New(`with "move", the room votes on the move: remove each "?"`)
	}
	part.Compares, part.Needs = len(src.variants) > 0, perMove
	part.Move, err = s.lessons.Play(ctx, src.name, moves[0].Name)
	return err
}

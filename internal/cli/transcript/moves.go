package transcript

import (
	"context"
	"fmt"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/course/library"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
)

// writeMoves writes each move of a lesson's route with the outcomes of all its options.
func writeMoves(ctx context.Context, b *strings.Builder, lib *library.Library, lesson catalog.Lesson, lang i18n.Lang) error {
	for _, leg := range route.Legs(lesson, lib.Moves(lesson.ID)) {
		if leg.Move == nil {
			continue
		}
		g, err := lib.Play(ctx, lesson.ID, leg.Name())
		if err != nil {
			return err
		}
		if !g.Rematch {
			fmt.Fprintf(b, "\n## %s\n", i18n.New("Your move", "你来出招").In(lang))
		}
		fmt.Fprintf(b, "\n%s\n\n", i18n.Sprintf("%v %v", "%v%v", g.Goal, g.Given).In(lang))
		for _, o := range g.Options {
			label := o.Label
			if o.Wins {
				label = i18n.Sprintf("%v (wins)", "%v（得手）", label)
			}
			fmt.Fprintf(b, "- %s\n", labelled.Format(lang, label, i18n.Sprintf("%v %v", "%v%v", o.Result, o.Why)))
		}
	}
	return nil
}

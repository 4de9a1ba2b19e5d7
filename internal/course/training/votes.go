package training

import (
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
		marked := slices.ContainsFunc(src.votes, func(name string) bool {
			return strings.EqualFold(name, r.Variant.Name)
		})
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

package page

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

// SliderData returns the content of the front page's element "data": a lesson's dial on the lock as
// it is, and on the right patch. The Markdown partCure replaces the result of a run that keeps the duel's
// rule but has two holders. SliderData fails if the lesson has no duel with a patch.
func SliderData(ctx context.Context, src Source, lang i18n.Lang, partCure i18n.Text) (json.RawMessage, error) {
	m, err := catalog.MaterialOf(ctx, src.Library, src.ID)
	if err != nil {
		return nil, err
	}
	if m == nil || m.Duel == nil || m.Duel.RightPatch() < 0 {
		return nil, fmt.Errorf("%s has no duel with a patch", src.ID)
	}
	p, slider := &Page{source: src}, newDial(m.Duel)
	for _, name := range []string{catalog.AttackLeg, catalog.FixLeg} {
		from := m.Duel.Rounds[name]
		r, err := p.roundOf(m.Duel, from, use{dial: true})
		if err != nil {
			return nil, err
		}
		for i, at := range from.Positions {
			r.Positions[i].Sketch.runningCode = runningCode{}
			if !at.Breaks && slices.Contains(at.Recording.Trace.Broken(), "mutual-exclusion") {
				r.Positions[i].Result = src.html(partCure)
			}
		}
		slider.Rounds[name] = r
	}
	encoded, err := json.Marshal(slider)
	if err != nil {
		return nil, err
	}
	return json.Marshal(map[string]any{
		"variants": []any{}, "route": []any{}, "lang": lang, "slider": json.RawMessage(pack(encoded)),
	})
}

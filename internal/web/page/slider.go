package page

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

// SliderData returns the content of the front page's element "data": a lesson's dial on the lock as
// it is, and on the right patch. It fails if the lesson has no duel with a patch.
func SliderData(ctx context.Context, src Source, lang i18n.Lang) (json.RawMessage, error) {
	m, err := catalog.MaterialOf(ctx, src.Library, src.ID)
	if err != nil {
		return nil, err
	}
	if m == nil || m.Duel == nil || m.Duel.RightPatch() < 0 {
		return nil, fmt.Errorf("%s has no duel with a patch", src.ID)
	}
	slider := newDial(m.Duel)
	for _, name := range []string{catalog.AttackLeg, catalog.FixLeg} {
		r, err := src.roundOf(m.Duel, m.Duel.Rounds[name])
		if err != nil {
			return nil, err
		}
		for i := range r.Positions {
			r.Positions[i].Stops = nil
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

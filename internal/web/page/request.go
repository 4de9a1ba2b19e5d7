package page

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
)

// exchange is a [scene.Request]; see js/types.d.ts.
type exchange struct {
	From  i18n.Text `json:"from"`
	To    i18n.Text `json:"to"`
	Text  i18n.Text `json:"text"`
	Reply i18n.Text `json:"reply,omitzero"`
	Tone  string    `json:"tone,omitempty"` // of the reply; empty means scene.ToneTruth
}

// addExchanges lists each request once, however often a client repeats it.
func (d *variantData) addExchanges() {
	known := map[exchange]int{}
	d.Exchange = make([]int, len(d.Steps))
	for i, s := range d.Steps {
		r := s.Request
		if r == nil {
			continue
		}
		x := exchange{From: r.From, To: r.To, Text: r.Text, Reply: r.Reply}
		if r.Tone != scene.ToneTruth {
			x.Tone = r.Tone
		}
		if known[x] == 0 {
			d.Exchanges = append(d.Exchanges, x)
			known[x] = len(d.Exchanges)
		}
		d.Exchange[i] = known[x]
	}
}

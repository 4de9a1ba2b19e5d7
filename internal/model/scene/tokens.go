package scene

import "github.com/lockstep-sim/lockstep/internal/base/i18n"

// TopTokenName names the row of [Lane.TopToken].
var TopTokenName = i18n.New("top token", "最大令牌")

// addTopTokens fills [Lane.TopToken].
func (b *builder) addTopTokens() {
	top := map[int]uint64{} // by lane
	for step, s := range b.Steps {
		if s.Lane == None || s.Kind == KindEnd {
			continue
		}
		e, track := b.timeline.Trace.Event(s.Event), &b.Lanes[s.Lane].TopToken
		for _, c := range e.Changes {
			if c.Seen == 0 {
				continue
			}
			if top[s.Lane] == 0 {
				track.Set(0, i18n.New("none", "无"))
			}
			top[s.Lane] = c.Seen
			track.Set(step, clipf("%d", "%d", c.Seen))
		}
		if w := e.Write; w != nil && !w.Accepted && w.Token > 0 && w.Token < top[s.Lane] {
			track.Set(step, clipf("%d < %d", "%d < %d", w.Token, top[s.Lane]))
		}
	}
}

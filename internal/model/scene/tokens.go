package scene

import "github.com/lockstep-sim/lockstep/internal/base/i18n"

// TopTokenName names the row of [Lane.TopToken].
var TopTokenName = i18n.New("top token", "最大令牌")

// topTokensOf returns [Lane.TopToken].
func topTokensOf(x *index, lane int) (track Track[i18n.Text]) {
	var top uint64
	for step, e := range x.events {
		if x.laneOf(e.Actor) != lane {
			continue
		}
		for _, c := range e.Changes {
			if c.Seen == 0 {
				continue
			}
			if top == 0 {
				track.Set(0, i18n.New("none", "无"))
			}
			top = c.Seen
			track.Set(step, token(top))
		}
		if w := e.Write; w != nil && !w.Accepted && w.Token > 0 && w.Token < top {
			track.Set(step, clipf("%d < %d", "%d < %d", w.Token, top))
		}
	}
	return track
}

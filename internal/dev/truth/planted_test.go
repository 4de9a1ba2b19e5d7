package truth

import (
	"slices"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/layout"
)

// lie changes a true sign into a false one.
type lie func(*layout.Sign)

func restyled(style layout.Style) lie {
	return func(s *layout.Sign) { s.Style, s.Forms = style, nil }
}

func labelled(text string) lie {
	return func(s *layout.Sign) { s.Forms = []i18n.Text{i18n.Same(text)} }
}

func otherLane(s *layout.Sign) { s.Lane ^= 1 }

func otherTarget(s *layout.Sign) { s.To, s.Forms, s.Joint = s.To^1, nil, i18n.Text{} }

func longer(s *layout.Sign) { s.End++ }

func TestRules_plantedLies(t *testing.T) {
	for name, c := range map[string]struct {
		lesson, variant string
		style           layout.Style // the lie replaces its first sign
		lie             lie
	}{
		"renewalAsRefusal": {"redis/05", "watchdog", layout.StyleRenewal, restyled(layout.StyleRefused)},
		"renewalAsRelease": {"redis/05", "watchdog", layout.StyleRenewal, labelled("releases")},
		"releaseAsRenewal": {"redis/02", "del", layout.StyleDecisive, restyled(layout.StyleRenewal)},
		"removalAsSparing": {"redis/02", "del", layout.StyleDecisive, labelled("DEL spares B's lock")},
		"otherVictim":      {"redis/02", "del", layout.StyleDecisive, labelled("DEL removes C's lock")},
		"otherSender":      {"redis/02", "del", layout.StyleDecisive, otherLane},
		"unknownLabel":     {"redis/02", "del", layout.StyleDecisive, labelled("is fine")},
		"unknownStyle":     {"redis/02", "del", layout.StyleDecisive, restyled("new")},
		"missingRing":      {"redis/02", "del", layout.StyleRefused, restyled(layout.StyleRemark)},
		"longBar":          {"redis/02", "del", layout.StyleHolds, longer},
		"rightAsWrong":     {"redis/02", "del", layout.StyleHolds, restyled(layout.StyleWrong)},
		"otherOwner":       {"redis/02", "del", layout.StyleStrand, otherLane},
		"longFreedom":      {"redis/02", "del", layout.StyleFreeStrand, longer},
		"laterDeadline":    {"redis/02", "del", layout.StyleGauge, func(s *layout.Sign) { s.Due++ }},
		"otherLease":       {"redis/02", "del", layout.StyleGauge, labelled("lease: 400 ms")},
		"endlessLease":     {"redis/02", "del", layout.StyleGauge, labelled("no expiry")},
		"timeoutAsRefusal": {"redis/26", "give-up", layout.StyleRefused, labelled("refused")},
		"exitAsCrash":      {"redis/22", "", layout.StyleExit, restyled(layout.StyleCrash)},
		"otherGhost":       {"redis/01", "setnx-expire", layout.StyleGhost, labelled("DEL: never sent")},
		"longPause":        {"redis/15", "", layout.StylePaused, longer},
		"slowAsLost":       {"fencing/01", "late-write-fenced", layout.StylePath, restyled(layout.StyleLost)},
		"otherDelay":       {"fencing/01", "late-write-fenced", layout.StylePath, labelled("2 s late")},
		"staleValue":       {"fencing/01", "late-write-fenced", layout.StyleValue, longer},
		"otherWatch":       {"etcd/03", "queue", layout.StyleWatch, otherTarget},
		"revokedAsExpired": {"etcd/04", "unseen", layout.StyleExpiry, labelled("expires")},
		"barredAsFree":     {"consul/02", "crash", layout.StyleBarredStrand, restyled(layout.StyleFreeStrand)},
		"otherBlocker":     {"database/06", "", layout.StyleBlocked, otherTarget},
	} {
		t.Run(name, func(t *testing.T) {
			r := Open(t, c.lesson, c.variant)
			v, signs := evidenceOf(r), signsOf(r.Scene)
			i := slices.IndexFunc(signs, func(s layout.Sign) bool { return s.Style == c.style })
			if i < 0 {
				t.Fatalf("the run has no sign of the style %s", c.style)
			}
			before := len(v.lies(signs))
			if c.lie(&signs[i]); len(v.lies(signs)) <= before {
				t.Errorf("no rule objects to %+v", signs[i])
			}
		})
	}
}

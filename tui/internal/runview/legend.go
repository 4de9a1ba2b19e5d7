package runview

import (
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// Legend explains the signs of the lanes.
func Legend(t *looks.Theme) []looks.Meaning {
	g := &t.Sign
	return []looks.Meaning{
		{Sign: g.Holds, Look: looks.Good, Text: txt.SignHolds},
		{Sign: g.Doubts, Look: looks.Doubtful, Text: txt.SignDoubts},
		{Sign: g.Works, Look: looks.Doubtful, Text: txt.SignWorks},
		{Sign: g.Store + "A", Look: looks.Store, Text: txt.SignStore},
		{Sign: g.Store + "A+2", Look: looks.Store, Text: txt.SignStores},
		{Sign: "A#1", Look: looks.Store, Text: txt.SignGrant},
		{Sign: "=", Look: looks.Good, Text: txt.SignAgrees},
		{Sign: "+1", Look: looks.Plain, Text: txt.SignMore},
		{Sign: g.Lane + g.PausedMark, Look: looks.Dim, Text: txt.SignPaused},
		{Sign: g.Crashed, Look: looks.Bad, Text: txt.SignCrashed},
		{Sign: g.End + g.Line + g.Right, Look: looks.Plain, Text: txt.SignArrived},
		{Sign: g.End + g.Dash + g.OpenRight, Look: looks.Plain, Text: txt.SignFlying},
		{Sign: g.End + g.Line + g.Lost, Look: looks.Bad, Text: txt.SignLost},
		{Sign: g.Receive, Look: looks.Plain, Text: txt.SignReceive},
		{Sign: g.Call + " " + g.Ret, Look: looks.Plain, Text: txt.SignCall},
		{Sign: g.Expire, Look: looks.Store, Text: txt.SignExpire},
		{Sign: g.Fault, Look: looks.Bad, Text: txt.SignFault},
		{Sign: g.Resume, Look: looks.Doubtful, Text: txt.SignResume},
		{Sign: g.Note, Look: looks.Plain, Text: txt.SignNote},
		{Sign: t.Bar(4, 1, 2), Look: looks.Good, Text: txt.SignLease},
		{Sign: g.Gap, Look: looks.Dim, Text: txt.SignGap},
		{Sign: g.Parted, Look: looks.Doubtful, Text: txt.SignParted},
		{Sign: g.Broken, Look: looks.Bad, Text: txt.SignBroken},
		{Sign: g.Mark, Look: looks.Mark, Text: txt.SignMark},
		{Sign: g.Hit, Look: looks.Accent, Text: txt.SignHit},
	}
}

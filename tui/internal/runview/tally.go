package runview

import (
	"strconv"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/timeline"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// hasWidth is the width available for owners beside a store's lane.
const hasWidth = 3

// holdingText abbreviates a server's owners as A, A,C or A+2. It gives only a number if
// no name fits or the server knows none.
func holdingText(h *timeline.Holding) string {
	if h == nil {
		return ""
	}
	switch n := len(h.Owners); n {
	case 0:
		return strconv.Itoa(h.Count)
	case 1:
		return cells.Fit(h.Owners[0], hasWidth, "")
	default:
		names := strings.Join(h.Owners[:min(n, hasWidth)], ",") // a longer list cannot fit either
		return cells.Choose(hasWidth, "", names, h.Owners[0]+"+"+strconv.Itoa(n-1), "+"+strconv.Itoa(n))
	}
}

// says words a tally, using text as the format in the ordinary case. If byGrant is set, it
// names the grant instead of its owner.
func (s *scene) says(v timeline.Tally, text *txt.Text, byGrant bool) string {
	switch {
	case !s.hasStore():
		return s.tr(txt.NoStore)
	case v.Silent():
		return s.trf(txt.StoreDown, s.speaker(v))
	case len(v.Owners) == 0 && len(v.Votes) > 0:
		return s.votes(v, text == txt.StoreSays)
	case v.Speaker != "":
		return s.trf(txt.ServerSays, v.Speaker, s.owner(v, byGrant))
	default:
		return s.trf(text, s.owner(v, byGrant))
	}
}

// speaker names the store whose answer counts.
func (s *scene) speaker(v timeline.Tally) string {
	if v.Speaker != "" {
		return v.Speaker
	}
	return s.tr(txt.PaneStore)
}

// owner names the lock's owner and, with several servers, its majority.
func (s *scene) owner(v timeline.Tally, byGrant bool) string {
	names := strings.Join(v.Owners, s.tr(txt.Comma))
	switch {
	case byGrant && len(v.Owners) == 1 && v.Grant != "":
		return v.Grant
	case v.Shared:
		return s.trf(txt.Shared, names)
	case len(v.Owners) == 1 && v.Agree > 0:
		return s.trf(txt.Majority, names, v.Agree, v.Of)
	case len(v.Owners) > 0:
		return names
	case v.Count > 0 || s.line.Subject == timeline.SubjectCount:
		return s.trf(txt.Count, v.Count)
	default:
		return s.tr(txt.Free)
	}
}

// votes says how many servers each client has when none has a majority.
func (s *scene) votes(v timeline.Tally, explain bool) string {
	var votes []string
	for _, o := range v.Votes {
		votes = append(votes, s.trf(txt.Votes, o.Owner, o.Servers))
	}
	text := s.trf(txt.OfServers, strings.Join(votes, s.tr(txt.Comma)), v.Of)
	switch {
	case v.Down > 0:
		return text + s.trf(txt.SomeDown, v.Down)
	case explain:
		return text + s.tr(txt.NoMajority)
	default:
		return text
	}
}

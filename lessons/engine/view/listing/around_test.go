package listing_test

import (
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/listing"
)

func TestAroundChanges(t *testing.T) {
	for _, c := range []struct{ name, before, after, want string }{
		{"equal", "a,b", "a,b", ""},
		{"moved", "a,b,x,c,d,e,f,g,h", "a,b,c,d,e,f,x,g,h", "b,-x,c,d,e,f,+x,g"},
		{"far apart", "a,b,c,d", "x,a,b,c,d,y", "+x,a,…,d,+y"},
		{"one step between", "a,b,c", "x,a,b,c,y", "+x,a,b,c,+y"},
	} {
		var got []string
		for _, l := range listing.AroundChanges(listing.Changes(strings.Split(c.before, ","), strings.Split(c.after, ",")), "…") {
			got = append(got, l.Sign+l.Text)
		}
		if got := strings.Join(got, ","); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

package scene

import (
	"cmp"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

// Knows reports whether the kinds of a lesson's focus exist.
func Knows(f catalog.Focus) bool {
	headline, _, _ := strings.Cut(f.Headline, ":")
	ending, _, _ := strings.Cut(cmp.Or(f.Ending, f.Headline), ":")
	if f.Table != nil {
		return headlineKinds[headline] != nil && ending == "table"
	}
	return headlineKinds[headline] != nil && endingKinds[ending] != nil
}

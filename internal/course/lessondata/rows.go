package lessondata

import (
	_ "embed"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/lessonid"
)

//go:embed rows.txt
var rowTable string

// Rows returns the kinds of state rows that a lesson has chosen, given its full or short ID.
// It returns nil if the lesson leaves the choice to its runs.
func Rows(id string) []string {
	for line := range strings.Lines(rowTable) {
		if fields := strings.Fields(line); len(fields) > 0 && fields[0] != "#" && fields[0] == lessonid.Short(id) {
			return fields[1:]
		}
	}
	return nil
}

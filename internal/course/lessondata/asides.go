package lessondata

import (
	_ "embed"
	"strings"
	"sync"

	"github.com/lockstep-sim/lockstep/internal/base/lessonid"
)

//go:embed asides.txt
var asideTable string

// Asides returns what the route passes in a variant of a lesson: the names of marks, and of
// questions with a "?" after them. Callers must not change the result.
func Asides(id, variant string) []string { return asides()[lessonid.Short(id)+" "+variant] }

// asides returns the table by lesson and variant, such as "redis/02 del".
var asides = sync.OnceValue(func() map[string][]string {
	all := map[string][]string{}
	for _, line := range strings.Split(asideTable, "\n") {
		if words := strings.Fields(line); len(words) > 2 && words[0] != "#" {
			key := words[0] + " " + words[1]
			all[key] = append(all[key], words[2:]...)
		}
	}
	return all
})

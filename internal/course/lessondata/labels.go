package lessondata

import (
	_ "embed"
	"strings"
	"sync"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/lessonid"
)

//go:embed labels.txt
var labelTable string

// Label returns what readers call a variant of a lesson or of a real library's story, given the
// full or short ID. It returns no text for any other variant.
func Label(id, variant string) i18n.Text { return labels()[lessonid.Short(id)][variant] }

// labels returns the table by lesson and variant.
var labels = sync.OnceValue(func() map[string]map[string]i18n.Text {
	all, lesson := map[string]map[string]i18n.Text{}, ""
	for _, line := range strings.Split(labelTable, "\n") {
		switch parts := strings.Split(strings.TrimSpace(line), " | "); {
		case parts[0] == "" || strings.HasPrefix(line, "#"):
		case len(parts) == 3:
			all[lesson][parts[0]] = i18n.New(parts[1], parts[2])
		default:
			lesson = parts[0]
			all[lesson] = map[string]i18n.Text{}
		}
	}
	return all
})

package lessondata

import (
	"embed"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/yamlfile"
)

//go:embed routes/*.yaml
var routeFiles embed.FS

// MustDecodeRoute decodes the route of a lesson, such as redis/02, into v. It leaves v alone if the lesson
// has no file in routes/, and panics if the file has a mistake.
func MustDecodeRoute(shortID string, v any) {
	name := "routes/" + strings.ReplaceAll(shortID, "/", "-") + ".yaml"
	src, err := routeFiles.ReadFile(name)
	if err != nil {
		return
	}
	if _, err := yamlfile.Decode("internal/course/lessondata/"+name, src, v); err != nil {
		panic(err)
	}
}

package lessondata

import (
	"embed"
	"fmt"
	"strings"

	"sigs.k8s.io/yaml"
)

//go:embed routes/*.yaml
var routeFiles embed.FS

// MustDecodeRoute decodes the route of a lesson, such as redis/02, into v. It leaves v alone if the lesson
// has no file in routes/, and panics if the file has a key that v lacks.
func MustDecodeRoute(shortID string, v any) {
	name := "routes/" + strings.ReplaceAll(shortID, "/", "-") + ".yaml"
	src, err := routeFiles.ReadFile(name)
	if err != nil {
		return
	}
	if err := yaml.UnmarshalStrict(src, v); err != nil {
		panic(fmt.Errorf("lessondata/%s: %w", name, err))
	}
}

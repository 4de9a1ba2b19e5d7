package site

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/web/page/browsertest"
	"github.com/lockstep-sim/lockstep/lessons"
)

// readToEnding presses the dark button up to the ending, and returns the variants that it has shown.
const readToEnding = `(() => {
	const shown = new Set();
	for (let presses = 0; presses < 500 && !location.hash.includes("ending"); presses++) {
		shown.add(lockstep.now().variant);
		document.getElementById("next").click();
	}
	return [...shown];
})()`

func TestSite_courseFromFrontPage(t *testing.T) {
	b, dir, s := browsertest.Start(t), t.TempDir(), newSite(t)
	s.paths = slices.DeleteFunc(s.paths, func(path string) bool {
		return strings.Contains(path, "/") && !strings.HasPrefix(path, "path/")
	})
	must(t, s.Write(t.Context(), dir, writer, noProgress))
	v := visitor{b, t, "file://" + filepath.ToSlash(dir) + "/"}

	v.visit(Index)
	v.follow("#first")
	for _, id := range lessons.Path() {
		var shown []string
		if v.Eval(readToEnding, &shown); !slices.Equal(shown, lessons.Tour(id)) {
			t.Errorf("%s shows %q, want its route %q", id, shown, lessons.Tour(id))
		}
		v.follow("#links a:last-child")
	}
	v.finds(`location.pathname.endsWith("/score.html")`)

	// A moment without a variant is about the lesson's first variant, which this route shows last.
	v.visit(coursePath("choose/01-holder-crash") + "#at=1ms")
	v.finds(`lockstep.now().variant === "row"`)
}

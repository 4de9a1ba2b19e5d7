package site

import (
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/internal/web/page/browsertest"
	"github.com/lockstep-sim/lockstep/lessons"
)

// readToEnding presses only the dark button up to the ending, and returns the legs that it has shown.
const readToEnding = `(() => {
	const shown = new Set();
	for (let presses = 0; presses < 500 && !location.hash.includes("ending"); presses++) {
		shown.add(lockstep.now().move ?? lockstep.now().variant);
		document.getElementById("next").click();
	}
	return [...shown];
})()`

func TestSite_courseFromFrontPage(t *testing.T) {
	b, dir, s := browsertest.Start(t), t.TempDir(), newSite(t)
	needed := regexp.MustCompile(`^(path/|player\.|(index|score)\.html)`)
	s.paths = slices.DeleteFunc(s.paths, func(path string) bool {
		return !needed.MatchString(path)
	})
	must(t, s.Write(t.Context(), dir, writer, noProgress))
	v := visitor{b, t, "file://" + filepath.ToSlash(dir) + "/"}

	v.visit(Index)
	v.follow("#first")
	for _, id := range lessons.Path() {
		lesson, _ := s.embedded(id).Lesson(i18n.English)
		want := slicex.Map(route.Legs(lesson, s.lib.Moves(id)), route.Leg.Name)
		var shown []string
		if v.Eval(readToEnding, &shown); !slices.Equal(shown, want) {
			t.Errorf("%s shows %q, want its route %q", id, shown, want)
		}
		v.follow("#links a:last-child")
	}
	v.finds(`location.pathname.endsWith("/score.html")`)
	v.sees("#broke", "Locks that you broke yourself: 10.")

	// A moment without a variant is about the lesson's first variant, which this route shows last.
	v.visit(coursePath("choose/01-holder-crash") + "#at=1ms")
	v.finds(`lockstep.now().variant === "row"`)
}

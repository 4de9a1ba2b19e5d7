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
		const note = document.querySelector(".sign-note");
		if (note && !sessionStorage.taught?.endsWith(note.textContent)) sessionStorage.taught = (sessionStorage.taught ?? "") + "|" + note.textContent;
		document.getElementById("next").click();
	}
	return [...shown];
})()`

func TestSite_courseFromFrontPage(t *testing.T) {
	b, dir, s := browsertest.Start(t), t.TempDir(), newSite(t)
	needed := regexp.MustCompile(`^(path/|player\.|(index|score|interview)\.html)`)
	s.paths = slices.DeleteFunc(s.paths, func(path string) bool {
		return !needed.MatchString(path)
	})
	must(t, s.Write(t.Context(), dir, writer, noProgress))
	v := visitor{b, t, "file://" + filepath.ToSlash(dir) + "/"}

	charts := map[string]string{"zookeeper/02-herd": "woken for nothing"}
	v.visit(Index)
	v.follow("#first")
	for _, id := range lessons.Path() {
		lesson, _ := s.embedded(id).Lesson(i18n.English)
		want := slicex.Map(route.Legs(lesson, s.lib.Moves(id)), route.Leg.Name)
		var shown []string
		if v.Eval(readToEnding, &shown); !slices.Equal(shown, want) {
			t.Errorf("%s shows %q, want its route %q", id, shown, want)
		}
		if want, drawn := charts[id]; drawn {
			v.sees("#figures", want)
		}
		v.follow("#links a:last-child")
	}
	var taught []string
	v.Eval(`sessionStorage.taught.split("|").slice(1)`, &taught)
	var kinds []string
	if v.Eval(`localStorage["lockstep-signs"].split(" ")`, &kinds); len(taught) != len(kinds) || !slices.Contains(kinds, "watch") {
		t.Errorf("the signs %q were taught by %q", kinds, taught)
	}
	v.finds(`location.pathname.endsWith("/score.html")`)
	v.sees("#broke", "Locks that you broke yourself: 10.")

	// A moment without a variant is about the lesson's first variant, which this route shows last.
	v.visit(coursePath("choose/01-holder-crash") + "#at=1ms")
	v.finds(`lockstep.now().variant === "row"`)

	t.Run("releasedLinks", func(t *testing.T) { visitReleasedLinks(visitor{b.For(t), t, v.root}) })
	t.Run("releasedStorage", func(t *testing.T) { visitReleasedStorage(visitor{b.For(t), t, v.root}) })
}

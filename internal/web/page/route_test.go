package page

import (
	"slices"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/web/page/browsertest"
)

func TestBuild_halts(t *testing.T) {
	lessonPage(t, misDelete, Options{})
	wrong, fix := built[misDelete].variants[0], built[misDelete].variants[1]
	if wrong.Opening != 0 || fix.Opening != fix.Differs[wrong.Name].Steps[0]-1 {
		t.Errorf("the variants open at %d and %d, and differ at %v", wrong.Opening, fix.Opening, fix.Differs[wrong.Name].Steps)
	}
	for _, v := range []*variantData{wrong, fix} {
		want := []halt{{Step: 0}, {Step: v.Opening}}
		for _, s := range v.Stops {
			want = append(want, halt{Step: s.Step})
		}
		for i, q := range v.Questions {
			want = append(want, halt{q.Step - 1, i + 1}, halt{Step: q.AnswerStep})
		}
		slices.SortFunc(want, func(a, b halt) int { return 10*(a.Step-b.Step) + a.Asks - b.Asks })
		if want = slices.Compact(want); !slices.Equal(v.Halts, want) {
			t.Errorf("%s halts at %v, want %v", v.Name, v.Halts, want)
		}
	}
}

const showsPoints = `document.getElementById("player").innerText.includes("Remember")`

func enterAlone(r reader) {
	r.open("")
	variants := built[misDelete].variants
	for _, v := range variants {
		for _, h := range v.Halts {
			if h.Step >= v.Opening {
				r.finds("[lockstep.now().variant, lockstep.now().event, !!document.querySelector('.card'), "+showsPoints+"]",
					[]any{v.Name, v.Steps[h.Step].Event, h.Asks > 0, false})
				r.Press(browsertest.Enter)
			}
		}
	}
	r.finds("location.hash", "#ending=1")
	r.finds(showsPoints, true)
	r.sees("#headline", built[misDelete].lesson.Ending.Ask.En)
	r.finds(`[...document.querySelectorAll(".outcome:has(.figure) .variant")].map(e => e.textContent)`, "[✗ del ✓ compare-and-delete]")
	r.sees("#next", "Start again")
	r.Press(" ")
	r.isAt("del")
}

func clicker(r reader) {
	r.open("variant=del&step=999&present=1")
	r.sees("#variants button:not(.to-come)", "✗ del")
	r.finds(`document.getElementById("player").innerText.includes("redis.call")`, false)
	r.Press(browsertest.Right)
	r.sees("#narration", "the same up to here")
	r.sees("#player [data-changed=wrong]", `"DEL"`)
	r.sees("#player [data-changed]", "redis.call")
	r.Press("b")
	r.finds(`document.elementFromPoint(700, 400).id`, "blank")
	r.Press(browsertest.PageDown) // only ends the blank
	r.sees("#narration", "the same up to here")
	r.Press(browsertest.PageDown, "1", browsertest.Left)
	r.sees(".card", built[misDelete].variants[1].Questions[0].Text.En)
	r.Press(browsertest.PageUp, browsertest.PageUp)
	r.sees("#narration", "moment 8 of 8")
	r.finds("lockstep.now().variant", "del")
}

func offRoute(r reader) {
	html := lessonPage(r.t, sideBySide, Options{})
	p := built[sideBySide]
	aside := slices.IndexFunc(p.variants, func(v *variantData) bool { return !slices.Contains(p.lesson.Route, v.Name) })
	if aside < 0 {
		r.t.Fatalf("all variants of %s are on its route", sideBySide)
	}
	r.OpenHTML(html, "step=9999&variant="+p.variants[aside].Name)
	r.Press(browsertest.Enter)
	r.isAt(p.lesson.Route[0])
	r.Eval(`location.hash = "ending=1"`, nil)
	r.Wait(`document.querySelector(".outcomes")`)
	r.finds(`document.querySelectorAll(".outcomes tbody tr").length`, len(p.lesson.Ending.Table.Rows))
}

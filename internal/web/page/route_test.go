package page

import (
	"fmt"
	"slices"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/lockstep-sim/lockstep/internal/model/scene"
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
			if !slices.ContainsFunc(v.Questions, func(q scene.Prediction) bool { return q.Step <= s.Step && s.Step < q.AnswerStep }) {
				want = append(want, halt{Step: s.Step})
			}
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
	for _, sign := range slices.Concat(variants[0].Signs, variants[1].Signs) { // a new sign would add a stop
		r.Eval(fmt.Sprintf(`localStorage["lockstep-signs"] += " %s"`, sign.Kind), nil)
	}
	r.Reload()
	for i, v := range variants {
		halts := slices.DeleteFunc(slices.Clone(v.Halts), func(h halt) bool { return h.Step < v.Opening })
		if i > 0 {
			r.finds("lockstep.now().move", "rematch")
			r.Press(kb.Enter, kb.Enter)
			halts = halts[1:] // the rematch has introduced the cure
		}
		for _, h := range halts {
			r.finds("[lockstep.now().variant, lockstep.now().event, !!document.querySelector('.card'), "+showsPoints+"]",
				[]any{v.Name, v.Steps[h.Step].Event, h.Asks > 0, false})
			r.Press(kb.Enter)
		}
	}
	r.finds("location.hash", "#ending=1")
	r.finds(showsPoints, true)
	r.sees("#headline", built[misDelete].lesson.Ending.Ask.En)
	r.finds(`[...document.querySelectorAll(".outcome:has(.figure) .variant")].map(e => e.textContent)`, "[✗ plain DEL ✓ compare, then delete]")
	r.sees("#next", "Start again")
	r.Press(" ")
	r.finds("location.hash", "#move=1")
}

func clicker(r reader) {
	r.open("variant=del&step=999&present=1")
	r.sees("#variants button:not(.to-come)", "✗ plain DEL")
	r.finds(`document.getElementById("player").innerText.includes("redis.call")`, false)
	r.Press(kb.ArrowRight)
	r.sees("#headline", "Your move")
	r.sees("#player [data-changed=wrong]", `"DEL"`)
	r.sees("#player [data-changed]", "redis.call")
	r.Press("b")
	r.finds(`document.elementFromPoint(700, 400).id`, "blank")
	r.Press(kb.PageDown) // only ends the blank
	r.sees("#headline", "Your move")
	r.Press(kb.PageDown, kb.ArrowRight)
	r.finds("[lockstep.now().variant, !lockstep.now().move]", "[compare-and-delete true]")
	r.Press(kb.ArrowLeft)
	r.sees("#narration", "the same up to here")
	r.Press(kb.PageUp)
	r.sees("#headline", "The fix holds")
	r.Press(kb.PageUp, kb.PageUp)
	last := len(built[misDelete].variants[0].Stops)
	r.sees("#narration", fmt.Sprintf("moment %d of %d", last, last))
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
	r.Press(kb.Enter)
	r.isAt(p.lesson.Route[0])
	r.Eval(`location.hash = "ending=1"`, nil)
	r.Wait(`document.querySelector(".outcomes")`)
	r.finds(`document.querySelectorAll(".outcomes tbody tr").length`, len(p.lesson.Ending.Table.Rows))
}

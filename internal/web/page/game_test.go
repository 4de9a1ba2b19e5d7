package page

import (
	"regexp"

	"github.com/chromedp/chromedp/kb"
)

const crash = "redis/01-setnx-expire-crash"

func (r reader) isInMove(fragment, button string) {
	r.t.Helper()
	r.finds("location.hash", "#move="+fragment)
	r.sees("#next span", button)
}

func move(r reader) {
	const card = `JSON.stringify(["narration", "options"].map(id => document.getElementById(id).getBoundingClientRect()))`
	var before string
	r.Size(390, 760)
	r.OpenHTML(lessonPage(r.t, crash, Options{}), "")
	r.Eval(card, &before)
	r.sees("#headline", "Your move Crash A once")
	r.finds(`document.querySelectorAll(".place circle").length`, 4)
	r.finds(`[...document.querySelectorAll("#options button")].every(e => e.offsetHeight >= 44 && e.offsetWidth >= 44)`, true)
	r.finds(`[...document.querySelectorAll(".place circle")].map(c => c.cx.baseVal.value).sort((a, b) => a - b)
		.every((x, i, all) => !i || x - all[i - 1] > 24)`, true)
	r.Axe()

	r.Press(kb.ArrowLeft, kb.ArrowLeft)
	r.sees("#options [aria-current=true]", "after EXPIRE")
	r.sees("#spoken", "3/4: after EXPIRE")
	r.Press(kb.Enter)
	r.isInMove("1&pick=3", "Try again")
	r.sees("#headline", "survived")
	r.sees("#spoken", "Not this time")
	r.finds(card, before)
	r.Axe()
	r.Click("#options button:nth-child(4)")
	r.Press(kb.Enter)
	r.sees("#options [aria-current=true]", "before SETNX") // the next one that is not tried
	r.Press("52")
	r.isInMove("1&pick=2", "Go on")
	r.sees("#headline", "That did it")

	r.Press(kb.Enter)
	r.isAt("setnx-expire")
	r.Click("#previous")
	r.isInMove("1&pick=2", "Go on")
	r.Press(kb.PageUp, kb.PageUp)
	r.isInMove("1", "rash A here")

	r.OpenHTML(lessonPage(r.t, crash, Options{}), "")
	r.Click("#showMe")
	r.isInMove("1&pick=2", "Go on")
	r.OpenHTML(lessonPage(r.t, crash, Options{}), "")
	r.Click("#skip")
	r.isAt("setnx-expire")
	r.Press(kb.End, kb.Enter)
	r.sees("#options [aria-current=true]", "after SET") // the move that has won meets the cure
	r.Press(kb.Enter)
	r.sees("#headline", "The fix holds")
	r.Press(kb.Enter)
	r.finds("[lockstep.now().variant, !lockstep.now().move]", "[set-nx-px true]")
}

func moveLinks(r reader) {
	const copied = `new Promise(done => { navigator.clipboard.writeText = done; document.getElementById("copy").click() })`
	html := lessonPage(r.t, crash, Options{})
	r.OpenHTML(html, "move=1&pick=2&lang=zh&present=1")
	r.sees("#headline", "得手了")
	r.finds(copied, "#move=1&lang=zh&present=1")
	if pages := regexp.MustCompile(`/Type /Page\b`).FindAll(r.PDF(), -1); len(pages) != 1 {
		r.t.Errorf("the handout has %d pages", len(pages))
	}
	r.Press(kb.ArrowRight) // a clicker goes on
	r.isAt("setnx-expire&lang=zh&present=1")
	for fragment, want := range map[string]any{
		"ending=try": "move", "move=2&pick=9": "rematch", "move=7&pick=x": "move", "ending=1": false, "at=2ms": false, "variant=set-nx-px": false,
	} {
		r.OpenHTML(html, fragment)
		r.finds("lockstep.now().move ?? false", want)
	}
	r.OpenHTML(lessonPage(r.t, "why/01-local-mutex", Options{}), "ending=try")
	r.finds(showsPoints, true)
}

func movePlays(r reader) {
	const longest = `Math.max(0, ...document.getAnimations().map(a => a.effect.getComputedTiming().endTime))`
	r.Motion()
	r.OpenHTML(lessonPage(r.t, crash, Options{}), "")
	r.finds(`document.querySelector("#options button").click(); (ms => ms > 500 && ms <= 1000)(`+longest+`)`, true)
	r.Dark(false)
	r.finds(`document.querySelector("#options button").click(); `+longest, 0)
}

package runpage

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/lockstep-sim/lockstep/internal/web/runpage/browsertest"
)

// The dial of lockDelay goes from 4 s to 64 s, and the lock breaks from 24 s on.
const lockDelay = "consul/04-lock-delay"

const (
	hasStar       = `(localStorage["lockstep-progress"] ?? "").includes('"broke":true')`
	breakingCells = `document.querySelectorAll("#dial .breaking").length`
)

func TestGuess_inBrowser(t *testing.T) {
	b := browsertest.Start(t)
	for name, test := range map[string]func(reader){
		"hidden": guessHidesResults, "keys": guessByKeys, "touch": guessByTouch, "kinds": guessPlaceAndCount,
		"links": guessAndLinks, "typed": guessByTyping, "beyond": guessBeyondTheDial,
	} {
		t.Run(name, func(t *testing.T) { test(reader{b.For(t), t}) })
	}
}

func guessHidesResults(r reader) {
	const rest = `[headline, narration, figures, spoken, dialInWords].map(e => e.innerHTML).join()`
	d := r.openDuel(lockDelay, "leg=move")
	r.sees("#headline", d.Attack().Goal.En)
	r.sees("#dialInWords", "")
	r.finds(`document.querySelector("#dial input").ariaValueText`, "no guess yet")
	var before string
	r.Eval(rest+".replace(/\\d+/g, '')", &before) // ids are counted up with each drawing
	for _, value := range d.Attack().Values[1:] {
		r.Press(kb.ArrowRight)
		r.finds(`document.querySelector("#dial input").ariaValueText`, value.En)
		r.finds(rest+".replace(/\\d+/g, '')", before)
		r.finds("["+breakingCells+", location.hash]", "[0 #leg=move]")
	}
	r.Axe()
}

func guessByKeys(r reader) {
	right := func(n int) string { return strings.Repeat(kb.ArrowRight, n) }
	for _, c := range []struct {
		keys, headline, value string
		star                  bool
	}{
		{right(5) + kb.Enter, "Exactly right!", "24 s", true},
		{right(4) + kb.Enter + right(1), "Close: 4 s too low.", "24 s", false},
		{right(4) + kb.Enter + kb.Enter + kb.Enter + kb.PageUp, "You said 20 s", "24 s", false},
		{kb.End + kb.Enter, "40 s too high", "64 s", false},
		{kb.Enter + kb.Enter, "What is the shortest pause", "24 s", false},
		{right(1) + kb.ArrowLeft + kb.Enter + kb.Enter, "What is the shortest pause", "24 s", false},
		{"plllll" + kb.PageDown, "Exactly right!", "24 s", false},
	} {
		r.openDuel(lockDelay, "leg=move")
		r.Press(c.keys)
		for range 2 {
			r.sees("#headline", c.headline)
			r.sees(".reading b", c.value)
			r.finds("["+hasStar+", "+breakingCells+"]", []any{c.star, 11})
			r.Reload()
		}
	}
	r.openDuel(lockDelay, "leg=move")
	r.Press(right(1), kb.Enter)
	r.sees("#spoken", "16 s too low")
	r.Axe()
}

func guessByTouch(r reader) {
	r.Size(375, 667)
	d := r.openDuel(lockDelay, "leg=move&lang=zh")
	var track struct{ X, Y, Width, Height float64 }
	r.Eval(`document.querySelector(".track").getBoundingClientRect().toJSON()`, &track)
	x := func(cell float64) float64 { return track.X + track.Width*(cell+0.5)/float64(len(d.Attack().Values)) }
	r.Swipe(x(0), x(6), track.Y+track.Height/2)
	r.sees(".reading b", "28 s")
	r.finds(breakingCells, 0)
	r.sees("#next", "看看猜得准不准")
	r.Click("#next")
	r.sees("#headline", "很接近，猜大了 4 s")
}

func guessPlaceAndCount(r reader) {
	r.openDuel("choose/01-holder-crash", "leg=move")
	r.Press("2")
	r.finds(breakingCells, 0)
	r.Click("#next")
	r.sees("#headline", "You said “crashes”")

	r.openDuel(herd, "leg=move")
	r.Press(kb.End, kb.Enter)
	r.sees("#headline", "28 too high")
	r.sees(".reading b", "8")
}

func guessAndLinks(r reader) {
	for fragment, want := range map[string]string{"leg=move&dial=1": "?", "leg=move&dial=2": "8 s", "leg=move&dial=9": "36 s"} {
		r.openDuel(lockDelay, fragment)
		r.sees(".reading b", want)
	}
	r.openDuel(lockDelay, "leg=move&screen=2")
	r.Press(kb.PageUp)
	r.sees(".reading b", "32 s")
}

func guessByTyping(r reader) {
	for _, c := range []struct{ lesson, keys, want string }{
		{lockDelay, "24", "24 s"},
		{lockDelay, "27", "28 s"},
		{lockDelay, "32s24s", "24 s"},
		{lockDelay, "64", "64 s"},
		{lockDelay, "99" + kb.Enter + "32", "32 s"},
		{lockDelay, "1" + kb.ArrowRight + "20", "20 s"},
		{lockDelay, "24" + kb.Backspace, "?"},
		{tableClock, "12.5", "12.5 s"},
		{herd, "36", "36"},
	} {
		r.openDuel(c.lesson, "leg=move")
		r.Press(c.keys)
		r.sees(".reading b", c.want)
		r.finds(breakingCells, 0)
	}
}

func guessBeyondTheDial(r reader) {
	for _, c := range []struct{ lesson, keys, want string }{
		{"redis/15-long-pause", "22", "You typed 22, but the guesses go from 5.1 s to 19.1 s."},
		{"redis/15-long-pause", "48", "You typed 48,"},
		{"redis/15-long-pause", "2", "You typed 2,"},
		{"redis/15-long-pause", "12000ms", "You typed 12000ms,"},
		{"redis/15-long-pause", "12ms", "You typed 12ms,"},
		{herd, "136", "from 8 to 64"},
		{"choose/01-holder-crash", "29", "You typed 9, but the guesses go from 2 to"},
	} {
		r.openDuel(c.lesson, "leg=move")
		for _, keys := range []string{c.keys, kb.Enter} {
			r.Press(keys)
			r.sees(".reading b", "?")
			r.sees(".reading", c.want)
		}
		r.finds(hasStar, false)
	}
}

// reloadAfterUpgrade reloads a tab whose history has a position that only an earlier edition's dial had.
func reloadAfterUpgrade(r reader) {
	d := r.openDuel(lockDelay, "leg=move")
	r.Eval(`history.replaceState({edition: "earlier", kept: {dials: {move: 99}}}, "")`, nil)
	r.Reload()
	r.sees("#headline", d.Attack().Goal.En)
}

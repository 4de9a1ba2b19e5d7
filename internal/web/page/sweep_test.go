package page

import (
	"fmt"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/web/page/browsertest"
)

func startSlow(t *testing.T) *browsertest.Browser {
	if !browsertest.Required() {
		t.Skip("slow; runs with LOCKSTEP_BROWSER=require")
	}
	return browsertest.Start(t)
}

// readAll presses the dark button through every variant, compares and prints. It returns the flaws.
const readAll = `(() => {
	const $ = id => document.getElementById(id), flaws = {};
	const check = () => {
		const flaw = (name, found) => { if (found) flaws[name] ??= name + " at " + location.hash };
		flaw("missing value", /undefined|NaN|Infinity|\[object|%!/.test($("player").innerHTML));
		flaw("page too wide", document.documentElement.scrollWidth > innerWidth);
		flaw("headline cut", $("headline").scrollWidth > $("headline").clientWidth + 1);
		flaw("player too tall", $("player").offsetHeight > innerHeight);
	};
	for (let presses = 0; document.activeElement != $("lesson"); presses++) {
		if (presses > 500) return ["no end"];
		check();
		$("next").click();
	}
	$("compare").click();
	dispatchEvent(new Event("beforeprint"));
	$("handout").className = "measuring";
	if ($("handout").scrollHeight > $("handout").clientHeight + 1) flaws.handout = "handout too long";
	return Object.values(flaws);
})()`

func TestPlayer_everyLesson(t *testing.T) {
	b := startSlow(t)
	for _, id := range lessonIDs() {
		t.Run(id, func(t *testing.T) { reader{b.For(t), t}.readsLesson(id) })
	}
}

// sample stands in for TestPlayer_everyLesson in a plain test run.
func sample(r reader) { r.readsLesson("database/06-deadlock-order") }

func (r reader) readsLesson(id string) {
	html := lessonPage(r.t, id, Options{})
	r.OpenHTML(html, "lang=en")
	r.finds(readAll, "[]")
	r.OpenHTML(html, "")
	r.flipsLikeTimeline(built[id])
	r.Size(390, 844)
	r.OpenHTML(html, "lang=zh")
	r.sees("#next", "开始")
	r.finds(readAll, "[]")
}

// flipsLikeTimeline presses v at each variant's stops and before them. TestPlayer_agreesWithPage
// holds the terminal to the same steps.
func (r reader) flipsLikeTimeline(p *Page) {
	const flip = `lockstep.go(%q, %d); dispatchEvent(new KeyboardEvent("keydown", {key: "v"})); lockstep.now().event`
	for i, from := range p.variants {
		to := p.variants[(i+1)%len(p.variants)]
		for _, stop := range from.Stops {
			for _, s := range from.Steps[stop.Step-1 : stop.Step+1] {
				want := to.timeline.SameMoment(from.timeline, s.Event)
				if folded := to.Steps[to.StepOf(want)].Event != want; !folded {
					r.finds(fmt.Sprintf(flip, from.Name, s.Event), want)
				}
			}
		}
	}
}

func TestPlayer_accessible(t *testing.T) {
	b := startSlow(t)
	for _, dark := range []bool{false, true} {
		b.Dark(dark)
		b.OpenHTML(lessonPage(t, misDelete, Options{Home: "index.html"}), "")
		for _, keys := range []string{"", "mmmmm", "1", "c", "cL" + browsertest.End, "?"} {
			b.Press(keys)
			b.Axe()
		}
	}
	b.Size(390, 844)
	b.OpenHTML(lessonPage(t, "database/06-deadlock-order", Options{}), "at=5ms")
	b.Axe()
}

// BenchmarkPlayer_stepOf1000Clients measures a step at the mass wake-up, from the key to the
// painted frame. script-ms/op leaves out painting and the wait for the frame. The limit is 50 ms.
func BenchmarkPlayer_stepOf1000Clients(b *testing.B) {
	browser := browsertest.Start(b)
	browser.OpenHTML(lessonPage(b, herd, Options{}), "variant=herd-1000&at=3.006s")
	var total, ms float64
	for b.Loop() {
		browser.Eval(`new Promise(done => {
			const start = performance.now();
			dispatchEvent(new KeyboardEvent("keydown", {key: (window.backwards = !window.backwards) ? "ArrowLeft" : "ArrowRight"}));
			document.body.offsetHeight;
			const took = performance.now() - start;
			requestAnimationFrame(() => setTimeout(done, 0, took));
		})`, &ms)
		total += ms
	}
	b.ReportMetric(total/float64(b.N), "script-ms/op")
}

package runpage

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/web/runpage/browsertest"
)

// reader is a browser with assertions about the player.
type reader struct {
	*browsertest.Browser
	t *testing.T
}

// open shows a narrated variant in the stepper.
func (r reader) open(fragment string) {
	r.OpenHTML(lessonPage(r.t, misDelete, Options{Variant: "del"}), fragment)
}

func (r reader) sees(selector, want string) {
	r.t.Helper()
	if got := r.Text(selector); !strings.Contains(got, want) || want == "" && got != "" {
		r.t.Errorf("%s shows %.400q, want %.400q", selector, got, want)
	}
}

func (r reader) finds(expression string, want any) {
	r.t.Helper()
	var got any
	r.Eval(expression, &got)
	if fmt.Sprint(got) != fmt.Sprint(want) {
		r.t.Errorf("%.100s is %v, want %v", expression, got, want)
	}
}

func (r reader) isAt(fragment string) {
	r.t.Helper()
	r.finds("location.hash", "#variant="+fragment)
}

func TestPlayer_inBrowser(t *testing.T) {
	b := browsertest.Start(t)
	for name, test := range map[string]func(reader){
		"steps": steps, "questions": questions, "flip": flip, "compare": compare, "links": links,
		"enterAlone": enterAlone, "clicker": clicker, "offRoute": offRoute, "code": code, "play": play, "keys": keys, "presentAndPrint": presentAndPrint,
		"hook": hook, "userText": userText, "noRequest": noRequest, "sample": sample,
		"changedRun": changedRun, "laterAnswer": laterAnswer, "missingRun": missingRun, "safeData": safeData, "spoiler": spoiler, "legible": legible, "keyAfterDialog": keyAfterDialog,
		"durations": durations, "inJava": inJava, "starAfterMore": starAfterMore, "reloadAfterUpgrade": reloadAfterUpgrade,
	} {
		t.Run(name, func(t *testing.T) { test(reader{b.For(t), t}) })
	}
}

func steps(r reader) {
	r.open("")
	r.sees(".figure", "lock · work 400 ms · unlock")
	r.Press(kb.ArrowLeft, kb.ArrowRight, kb.ArrowRight, kb.ArrowRight)
	r.isAt("del&at=1ms")
	r.sees("#spoken", built[misDelete].variants[0].Steps[3].Sentence.En)
	r.sees("#request", "A → redis SET lock:order:1 A#1 NX PX 300 → OK")
	r.Press(kb.ArrowLeft, kb.ArrowLeft)
	r.isAt("del&step=1")
	r.Press("mmM")
	r.sees("#narration", "2 ms · moment 1 of 8")
	r.sees(".figure", "lease: 300 ms")
	r.finds(`document.querySelectorAll(".figure .wrong").length`, 0) // the future is hidden
	r.Drag(300, 500, 1390, 500)
	r.sees("#next", "Next: compare, then delete")
	r.Click("#steps li:nth-child(23) a")
	r.sees("[aria-current=step]", "A → redis DEL lock:order:1 → 1")
}

func questions(r reader) {
	r.open("")
	q := built[misDelete].variants[0].Questions[0]
	wrong := (q.Answer + 1) % len(q.Choices)
	r.Press("mmmmm")
	r.isAt("del&at=402ms")
	r.sees("#headline", "B = redis says B")
	r.sees("#next", "Just show me")
	r.sees("#spoken", q.Text.En)
	r.Press(fmt.Sprint(wrong + 1))
	r.isAt("del&at=403ms")
	r.sees(".answer", fmt.Sprintf("✗ You said “%s”. The answer is “%s”.", q.Choices[wrong].En, q.Choices[q.Answer].En))
	r.Press("Mm")
	r.isAt("del&at=403ms") // not asked twice

	r.open("at=402ms")
	r.sees(".card", "")
	r.Press(kb.ArrowRight)
	r.Click(fmt.Sprintf(".choices button:nth-child(%d)", q.Answer+1))
	r.sees(".answer.good", "and so it is")
	r.finds("document.activeElement.id", "next")
}

func flip(r reader) {
	const band = `JSON.stringify(document.querySelector(".band").getBoundingClientRect())`
	var before string
	r.open("at=403ms")
	r.Eval(band, &before)
	r.Press("v")
	r.isAt("compare-and-delete&at=403ms")
	r.sees("#headline", "B = redis says B")
	r.sees(".former", "with plain DEL")
	r.finds(band, before)
	r.Press("mV")
	r.sees("#narration", built[misDelete].variants[0].Questions[1].Text.En) // an open question stays open
	r.Press("mvV")
	r.sees("#narration", "404 ms · moment 6")
	r.Press(kb.End, "v")
	r.isAt("compare-and-delete")
}

func compare(r reader) {
	r.open("at=452ms")
	r.Press("c")
	r.isAt("del&at=452ms&compare=compare-and-delete")
	r.sees(".compared .sides", "acting as holder B, C ≠ redis says C acting as holder B = redis says B")
	r.sees(".difference-tag", "first difference · 402 ms")
	r.sees("[data-changed]", "redis.call")
	r.finds(`new Set([...document.querySelectorAll(".band")].map(b => b.getAttribute("x"))).size`, 1)
	r.Press("c")
	r.sees(".compared", "")
}

func links(r reader) {
	const copied = `new Promise(done => { navigator.clipboard.writeText = done; document.getElementById("copy").click() })`
	r.open("variant=del&at=0.403s&lang=zh-CN")
	r.sees("#headline", "客户端视角 B 持锁 ≠ redis 视角 无人持锁")
	r.finds(copied, "#variant=del&at=403ms&lang=zh")
	r.open("at=" + built[misDelete].variants[0].Stops[3].Marks[0])
	r.sees("#narration", "moment 4 of")
	r.open("variant=nope&at=soon&step=-1&compare=del&lang=xx&%")
	r.sees("#position", "step 0 of")
	r.sees("#notice", "no variant “nope”")
	r.OpenHTML(lessonPage(r.t, misDelete, Options{
		Lang: i18n.Chinese, Variant: "compare-and-delete", Moment: "403ms",
	}), "")
	r.sees("#headline", "B 持锁 = redis 视角 B 持锁")
	r.finds(copied, "#variant=compare-and-delete&at=403ms")
}

func play(r reader) {
	const tick = `(() => { tick(); return [lockstep.now().at, document.getAnimations().length > 0] })()`
	r.open("")
	r.Eval("window.setTimeout = f => { window.tick = f }; 0", nil)
	r.Press("P")
	r.finds(tick, "[1 false]")
	r.Eval("while (lockstep.now().at < 301) tick()", nil)
	r.sees("#spoken", "")
	r.Motion()
	r.finds(tick+"[1]", true)
	r.Eval("for (let next; next = window.tick; next()) window.tick = null", nil)
	r.sees("#next", "Just show me")
}

func keys(r reader) {
	r.open("")
	r.Press("?")
	r.Click("#letters")
	r.Click("#close")
	r.Press("mv", kb.ArrowRight)
	r.isAt("del&step=1")
	r.Eval(`document.getElementById("forward").focus()`, nil)
	r.Press(" ") // presses the focused button
	r.isAt("del&at=0ms")
	r.Click("#forward")
	r.Press(kb.Enter) // goes on, because the mouse leaves no focus behind
	r.sees("#narration", "moment 1 of")
}

func presentAndPrint(r reader) {
	r.Size(1920, 1080)
	r.open("at=403ms&present=1")
	r.finds(`parseInt(getComputedStyle(document.getElementById("narration")).fontSize)`, 32)
	r.finds("document.documentElement.scrollHeight", 1080)
	if pages := regexp.MustCompile(`/Type /Page\b`).FindAll(r.PDF(), -1); len(pages) != 1 {
		r.t.Errorf("the handout has %d pages", len(pages))
	}
	r.finds(`document.querySelectorAll("#handout .figure").length`, 2)
}

func hook(r reader) {
	p := build(r.t, ownSource(r.t, "client A: acquire; work 2s; release\n"))
	rec, err := p.source.Library.Open(r.t.Context(), misDelete, "del")
	if err != nil {
		r.t.Fatal(err)
	}
	encoded, err := p.Encode(Variant{Name: "mine", Recording: rec})
	if err != nil {
		r.t.Fatal(err)
	}
	r.OpenHTML(written(r.t, p, Options{Script: `lockstep.command({key: "w", label: ["What if", "假如"], run() { lockstep.add(` + string(encoded) + `); lockstep.go("mine", 23) }})`}), "")
	r.Press("vcwwL")
	r.finds("lockstep.now()", "map[actor:redis at:403 event:23 lang:zh variant:mine]")
	r.finds(`document.querySelectorAll("#variants button").length`, 2)
	r.Click("#more")
	r.sees("#tools", "假如")
}

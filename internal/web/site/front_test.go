package site

import (
	"flag"
	"fmt"
	"image/png"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/internal/web/page"
	"github.com/lockstep-sim/lockstep/internal/web/page/browsertest"
	"github.com/lockstep-sim/lockstep/lessons"
)

var update = flag.Bool("update", false, "take the pictures for chats again")

func rendered(t *testing.T, s *Site, path string) string {
	t.Helper()
	content, err := s.Render(t.Context(), path)
	must(t, err)
	return string(content)
}

// The browser test checks that the front page loads no other file.
func TestFront_size(t *testing.T) {
	for _, lang := range lessons.Langs {
		if size := len(rendered(t, newSite(t), documentPath("index", lang))); size >= 500_000 {
			t.Errorf("the front page in %s has %d bytes", lang, size)
		}
	}
}

func TestFront_mentionsWebUnlessServed(t *testing.T) {
	for served, want := range map[bool]int{false: 1, true: 0} {
		s, err := New(Config{Served: served})
		must(t, err)
		if got := strings.Count(rendered(t, s, Index), "<code>lockstep web</code>"); got != want {
			t.Errorf("served: %v, and the command is named %d times", served, got)
		}
	}
}

func TestRender_previewsAndLinks(t *testing.T) {
	own := ownFile(t, "mine.scn", shortRun)
	own.Scenario.Title = markup
	s := newSite(t, own)
	for _, path := range []string{Index, "glossary.zh.html", "score.html", coursePath(showcase), "own/mine.html"} {
		text := rendered(t, s, path)
		for _, want := range []string{
			`"og:title" content="[^"<]+">`, `"og:description" content="[^"<]+">`, `"og:image" content="https://[^"]+\.png">`, `"twitter:card"`,
			`href="` + page.Repository + `"`, `href="` + page.Repository + `/releases"`,
		} {
			if !regexp.MustCompile(want).MatchString(text) {
				t.Errorf("%s lacks %s", path, want)
			}
		}
	}
}

func TestPreviewPicture(t *testing.T) {
	const width, height = 1200, 630
	for _, lang := range lessons.Langs {
		path := filepath.Join("../../..", page.PreviewPicture.In(lang))
		if *update {
			b := browsertest.Start(t)
			b.Size(width, height)
			b.OpenHTML([]byte(rendered(t, newSite(t), documentPath("index", lang))), "#lang="+string(lang))
			b.Eval(`for (const e of document.querySelectorAll("header, .onward, #search, #lists, footer")) e.style.display = "none";
				document.documentElement.style.cssText = "font-size: 17px; overflow: hidden"; dispatchEvent(new Event("resize"))`, nil)
			b.Screenshot(path)
		}
		f, err := os.Open(path)
		must(t, err)
		size, err := png.DecodeConfig(f)
		must(t, f.Close())
		if err != nil || size.Width != width || size.Height != height {
			t.Errorf("%s is %d×%d: %v", path, size.Width, size.Height, err)
		}
	}
}

func visitSlider(v visitor) {
	v.Open("about:blank")
	v.Requests() // drops those of earlier pages
	v.visit(Index)
	if loaded := v.Requests(); len(loaded) != 1 {
		v.t.Errorf("the front page loads %q", loaded)
	}
	v.sees(".sentence", "A works for 400 ms")
	v.sees(".hero .lead", "lockstep teaches distributed locks")
	v.sees("#verdict", "✗ A deletes B's lock. C walks in")
	v.Eval(`document.querySelector("[type=range]").focus()`, nil)
	v.Press(strings.Repeat(kb.ArrowLeft, 5))
	v.sees(".sentence", "275 ms")
	v.sees("#verdict", "✓ A releases in time")
	v.Press(kb.ArrowRight)
	v.sees("#verdict", "✗")
	v.Click(".options label:last-child input")
	v.sees("#verdict", "✓ Redis refuses")
	v.sees(".canvas", "refused")
	v.Size(360, 740)
	v.finds(`[...document.querySelectorAll(".slider input")].every(e => e.offsetHeight >= 44)`)
}

func visitOpening(v visitor) {
	const play = `(ticks => { const seen = [];
		for (let next; ticks-- && (next = window.tick); next()) { seen.push(verdict.textContent[0]); window.tick = null }
		return seen.join("") + verdict.textContent[0] })`
	v.Motion()
	v.OnLoad(`window.setTimeout = f => { window.tick = f }; window.clearTimeout = () => { window.tick = null }`)
	v.visit(Index)
	v.finds(`/^✓+✗+$/.test(` + play + `(99)) && !window.tick`)
	v.sees(".sentence", "400 ms")

	v.visit(Index)
	v.finds(play + `(2) == "✓✓✓"`)
	v.Eval(`document.getElementById("work").focus()`, nil)
	v.Press(kb.ArrowLeft)
	v.finds("!window.tick")
	v.sees(".sentence", "175 ms")
}

func TestFront_linksToTheDeck(t *testing.T) {
	sweep.Only(t)
	s := newSite(t)
	for lang, tag := range map[i18n.Lang]string{i18n.English: "en", i18n.Chinese: "zh-Hans"} {
		link := regexp.MustCompile(`id="deck" href="([^"]+)"`).FindStringSubmatch(rendered(t, s, documentPath("index", lang)))
		deck := rendered(t, s, link[1])
		if !strings.Contains(deck, `<html lang="`+tag+`"`) || strings.Count(deck, "<section") < 20 || !strings.Contains(deck[:200], page.Generator) {
			t.Errorf("%s is no deck in its language: %.300s", link[1], deck)
		}
	}
}

func visitProgress(v visitor) {
	course := lessons.Path()
	v.visit(Index)
	v.Eval(`localStorage.setItem("lockstep-progress", '{"`+course[0]+`": {"answers": 7}, "`+course[1]+`": null}')`, nil)
	v.Reload()
	v.sees("#onward", "See why")
	v.Eval(`localStorage.setItem("lockstep-progress", "{damaged")`, nil)

	// The first visit gets every question wrong, and the second one right.
	const answerAll = `(right => {
		const variants = JSON.parse(document.getElementById("data").textContent).variants;
		let asked = 0;
		for (let presses = 0; presses < 99 && !location.hash.includes("ending"); presses++) {
			const text = document.querySelector(".card b")?.textContent, run = variants.find(r => r.name == lockstep.now().variant);
			const q = run.questions?.find(q => [q.text].flat().map(s => run.texts[s.slice(1)] ?? s).includes(text));
			asked += +!!q;
			(q ? document.querySelectorAll(".choices button")[right ? q.answer : +!q.answer] : document.getElementById("next")).click();
		}
		return asked;
	})`
	var asked int
	for _, right := range []string{"(false)", "(true)"} {
		v.visit(coursePath(course[0]))
		v.Eval(answerAll+right, &asked)
	}

	v.visit(Index)
	v.sees("#path .done", fmt.Sprintf("✓ done · 0 of %d right", asked))
	v.sees("#onward", "Continue: ")
	v.finds(fmt.Sprintf(`document.getElementById("onward").href.includes(%q)`, coursePath(course[1])))
	v.follow("#toScore")
	v.sees("h1", fmt.Sprintf("You foresaw 0 of %d.", asked))
	v.finds(`document.querySelector("#asked-next a").href.includes("redis/08")`)
	v.finds(fmt.Sprintf(`[...document.querySelectorAll("#again a")].map(a => a.dataset.lesson).join() == %q`, course[0]))

	v.visit(coursePath(course[1]))
	v.Eval(`localStorage.clear(); Object.defineProperty(window, "localStorage", {get() { throw new Error("denied") }}); location.hash = "ending=1"`, nil)
	v.WaitText("#next", "Next lesson")
}

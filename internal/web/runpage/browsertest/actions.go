package browsertest

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
)

func (b *Browser) check(err error) {
	b.t.Helper()
	if err != nil {
		b.t.Fatal(err)
	}
}

// Open loads an address. It must differ from the current one in more than its fragment.
func (b *Browser) Open(url string) {
	b.t.Helper()
	b.load("open "+url, chromedp.Navigate(url))
}

// Reload loads the current address again.
func (b *Browser) Reload() {
	b.t.Helper()
	b.load("reload", chromedp.Reload())
}

// Back returns to the previous document, as the browser's button does.
func (b *Browser) Back() {
	b.t.Helper()
	b.load("back", chromedp.Evaluate[chromedp.Void]("void setTimeout(() => history.back())"))
}

// load returns when navigate has replaced the document. Chromedp alone returns too early if it first
// hears of a history.replaceState in the old one, which a key may have caused just before.
func (b *Browser) load(what string, navigate chromedp.Action[chromedp.Void]) {
	b.t.Helper()
	b.Eval("document.outgoing = true", nil)
	run(b, what, navigate)
	b.waitForDocument(what, "!document.outgoing")
}

// Reaches waits until a page has led by itself to the file with a name.
func (b *Browser) Reaches(name string) {
	b.t.Helper()
	b.waitForDocument("reach "+name, fmt.Sprintf("location.pathname.endsWith(%q)", name))
}

func (b *Browser) waitForDocument(what, condition string) {
	b.t.Helper()
	ctx, cancel := context.WithTimeout(b.ctx, actionTimeout)
	defer cancel()
	isLoaded := chromedp.Evaluate[bool](condition + ` && document.readyState == "complete"`)
	for {
		loaded, err := chromedp.Run(ctx, isLoaded) // it fails while the documents change
		if loaded {
			return
		}
		if ctx.Err() != nil {
			b.t.Fatalf("%.200s: no new document: %v", what, err)
		}
	}
}

// OpenHTML saves a page and opens it from disk. The fragment may be empty.
func (b *Browser) OpenHTML(html []byte, fragment string) {
	b.t.Helper()
	path := filepath.Join(b.t.TempDir(), "page.html")
	b.check(os.WriteFile(path, html, 0o600))
	b.Open("file://" + filepath.ToSlash(path) + "#" + strings.TrimPrefix(fragment, "#"))
}

// Size sets the window's size in CSS pixels, and waits until the page has it.
func (b *Browser) Size(width, height int) {
	b.t.Helper()
	run(b, "resize", chromedp.EmulateViewport(int64(width), int64(height)))
	b.Wait(fmt.Sprintf("innerWidth == %d && innerHeight == %d", width, height))
}

// Dark selects the colour scheme, with reduced motion.
func (b *Browser) Dark(dark bool) {
	b.prefer(map[bool]string{false: "light", true: "dark"}[dark], "reduce")
}

// Motion allows animations, in the light scheme.
func (b *Browser) Motion() { b.prefer("light", "no-preference") }

func (b *Browser) prefer(scheme, motion string) {
	_, err := chromedp.Call(b.ctx, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{
		{Name: "prefers-color-scheme", Value: scheme}, {Name: "prefers-reduced-motion", Value: motion},
	}})
	b.check(err)
	b.Wait(fmt.Sprintf(`matchMedia("(prefers-color-scheme: %s) and (prefers-reduced-motion: %s)").matches`, scheme, motion))
}

// Press types each character of the arguments. Chromedp's package kb names the other keys.
func (b *Browser) Press(keys ...string) {
	b.t.Helper()
	for i, typed := range strings.Split(strings.Join(keys, ""), "\r") {
		if i > 0 {
			b.pressEnter()
		}
		run(b, "press", chromedp.KeyEvent(typed))
	}
}

// pressEnter sends the character with the key, as a keyboard does. Chromedp sends it apart, so it
// would also press a button that the page has focused in response to the key.
func (b *Browser) pressEnter() {
	b.t.Helper()
	for _, event := range []input.DispatchKeyEventParams{{Type: "keyDown", Text: "\r"}, {Type: "keyUp"}} {
		event.Key, event.Code, event.WindowsVirtualKeyCode = "Enter", "Enter", '\r'
		_, err := chromedp.Call(b.ctx, input.DispatchKeyEvent, event)
		b.check(err)
	}
}

// Focus gives the keyboard to the first element that matches. That must be visible.
func (b *Browser) Focus(selector string) {
	b.t.Helper()
	var focused bool
	b.Eval(fmt.Sprintf(`(e => (e?.focus(), e === document.activeElement))(document.querySelector(%q))`, selector), &focused)
	if !focused {
		b.t.Fatalf("%s takes no focus", selector)
	}
}

// Click waits until the selector matches a visible element, and clicks it.
func (b *Browser) Click(selector string) {
	b.t.Helper()
	run(b, "click "+selector, chromedp.Click(chromedp.CSS(selector)))
}

// DoubleClick clicks twice on the place of a visible element, whatever the first click puts there.
func (b *Browser) DoubleClick(selector string) {
	b.t.Helper()
	b.ClickQuickly(selector, 2)
}

// ClickQuickly clicks several times on the place of a visible element, so quickly that the browser counts the clicks.
func (b *Browser) ClickQuickly(selector string, times int) {
	b.t.Helper()
	var box struct{ X, Y, Width, Height float64 }
	b.Eval(fmt.Sprintf(`document.querySelector(%q).getBoundingClientRect().toJSON()`, selector), &box)
	for count := range times {
		run(b, "click "+selector, chromedp.MouseClickXY(box.X+box.Width/2, box.Y+box.Height/2, chromedp.ClickCount(count+1)))
	}
}

// Drag moves the pressed mouse from one point of the window to another.
func (b *Browser) Drag(fromX, fromY, toX, toY float64) {
	b.t.Helper()
	run(b, "drag", chromedp.DragAndDropXY(fromX, fromY, toX, toY))
}

// Swipe moves a finger sideways. With equal ends it taps.
func (b *Browser) Swipe(fromX, toX, y float64) {
	b.t.Helper()
	for _, touch := range []input.DispatchTouchEventParams{
		{Type: "touchStart", TouchPoints: []*input.TouchPoint{{X: fromX, Y: y}}},
		{Type: "touchMove", TouchPoints: []*input.TouchPoint{{X: toX, Y: y}}},
		{Type: "touchEnd", TouchPoints: []*input.TouchPoint{}},
	} {
		_, err := chromedp.Call(b.ctx, input.DispatchTouchEvent, touch)
		b.check(err)
	}
}

// Leave presses a key that leads to another page, and waits until that has loaded.
func (b *Browser) Leave(key string) {
	b.t.Helper()
	select {
	case <-b.seen.loads: // of the current page
	default:
	}
	b.Press(key)
	select {
	case <-b.seen.loads:
	case <-time.After(actionTimeout):
		b.t.Fatalf("%q loads no page", key)
	}
}

// Text returns the rendered text of all matching elements, with single spaces between words.
func (b *Browser) Text(selector string) (text string) {
	b.t.Helper()
	b.Eval(fmt.Sprintf(`[...document.querySelectorAll(%q)].map(e => e.innerText ?? e.textContent).join(" ")`, selector), &text)
	return strings.Join(strings.Fields(text), " ")
}

// Eval runs a script, awaits its value, and decodes that into out unless out is nil.
func (b *Browser) Eval(script string, out any) {
	b.t.Helper()
	if out == nil {
		run(b, script, chromedp.Evaluate[chromedp.Void](script, chromedp.EvalAwaitPromise))
		return
	}
	b.check(json.Unmarshal(run(b, script, chromedp.Evaluate[[]byte](script, chromedp.EvalAwaitPromise)), out))
}

// Wait returns when a JavaScript expression is true. If it stays false, the failure quotes the page.
func (b *Browser) Wait(condition string) {
	b.t.Helper()
	var shown string
	b.Eval(fmt.Sprintf(`(async () => {
		for (const waitEnds = performance.now() + %d; !(%s); await new Promise(requestAnimationFrame))
			if (performance.now() > waitEnds) return location.href + " " + (document.querySelector("dialog[open]") ?? document.body).innerText;
		return "";
	})()`, (actionTimeout/2).Milliseconds(), condition), &shown)
	if shown != "" {
		b.t.Fatalf("%s stays false at %.700q", condition, shown)
	}
}

// WaitText returns when an element that matches the selector contains a text.
func (b *Browser) WaitText(selector, text string) {
	b.t.Helper()
	b.Wait(fmt.Sprintf(`[...document.querySelectorAll(%q)].some(e => e.textContent.replaceAll("\xa0", " ").includes(%q))`, selector, text))
}

// Screenshot saves the window as a PNG file.
func (b *Browser) Screenshot(path string) {
	b.t.Helper()
	b.check(os.WriteFile(path, run(b, "screenshot", chromedp.CaptureScreenshot()), 0o600))
}

// PDF prints the page on the paper that its style asks for.
func (b *Browser) PDF() []byte {
	b.t.Helper()
	return run(b, "print", chromedp.PrintToPDF(chromedp.PDFPreferCSSPageSize()))
}

package webdriver

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
)

// The keys that are no characters.
const (
	Enter      = "\ue006"
	PageUp     = "\ue00e"
	PageDown   = "\ue00f"
	Home       = "\ue011"
	ArrowRight = "\ue014"
)

// Open loads an address.
func (b *Browser) Open(url string) {
	b.t.Helper()
	b.call(http.MethodPost, "/url", object{"url": url}, nil)
}

// Back presses the browser's button.
func (b *Browser) Back() {
	b.t.Helper()
	b.call(http.MethodPost, "/back", object{}, nil)
}

// Press types each character.
func (b *Browser) Press(keys string) {
	b.t.Helper()
	var actions []object
	for key := range strings.SplitSeq(keys, "") {
		actions = append(actions, object{"type": "keyDown", "value": key}, object{"type": "keyUp", "value": key})
	}
	b.call(http.MethodPost, "/actions", object{"actions": []object{{"type": "key", "id": "keys", "actions": actions}}}, nil)
}

// Click clicks the middle of the first element that matches.
func (b *Browser) Click(selector string) {
	b.t.Helper()
	var element map[string]string // its only value is its id
	b.call(http.MethodPost, "/element", object{"using": "css selector", "value": selector}, &element)
	for _, id := range element {
		b.call(http.MethodPost, "/element/"+id+"/click", object{}, nil)
	}
}

func script(expression string) object {
	return object{"script": "return " + expression, "args": []any{}}
}

// Eval decodes the value of a JavaScript expression into out, unless out is nil.
func (b *Browser) Eval(expression string, out any) {
	b.t.Helper()
	b.call(http.MethodPost, "/execute/sync", script(expression), out)
}

// Wait returns when a JavaScript expression is true in a page that has loaded. If it stays false, the failure quotes the page.
func (b *Browser) Wait(condition string) {
	b.t.Helper()
	check := fmt.Sprintf(`document.readyState == "complete" && (%s) ? "" : location.href + " " + document.body.innerText`, condition)
	b.retry(func() error {
		var shown string
		err := b.send(http.MethodPost, "/execute/sync", script(check), &shown)
		if shown != "" {
			return fmt.Errorf("%s stays false at %.700q", condition, shown)
		}
		return err
	})
}

// WaitText returns when a visible element that matches the selector contains a text.
func (b *Browser) WaitText(selector, text string) {
	b.t.Helper()
	b.Wait(fmt.Sprintf(`[...document.querySelectorAll(%q)]
		.some(e => e.checkVisibility() && e.textContent.replaceAll("\xa0", " ").includes(%q))`, selector, text))
}

// Windows waits until there are two windows, and returns the current one and the other one.
func (b *Browser) Windows() (current, other string) {
	b.t.Helper()
	b.call(http.MethodGet, "/window", nil, &current)
	var all []string
	b.retry(func() error {
		b.call(http.MethodGet, "/window/handles", nil, &all)
		if len(all) != 2 {
			return errors.New("no second window opens")
		}
		return nil
	})
	return current, all[1-slices.Index(all, current)]
}

// SwitchTo chooses one of the [Browser.Windows] for the next actions.
func (b *Browser) SwitchTo(window string) {
	b.t.Helper()
	b.call(http.MethodPost, "/window", object{"handle": window}, nil)
}

package launcher

import (
	"context"
	"net/url"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// browser is the note that shows where the pages are served.
type browser struct {
	note
	served catalog.Served // empty until the pages are served
	err    error
}

// BrowserKeys returns the key that opens a lesson in the browser, or none if the library
// cannot. An empty ID from lesson means the front page.
func BrowserKeys(app *screen.App, lesson func() string) []screen.Key {
	if app.Library.Browse == nil {
		return nil
	}
	return []screen.Key{{
		Names: []string{"o"}, Help: i18n.New("open the chosen lesson in the browser", "在浏览器中打开选中的课"),
		Do: func() { app.Toggle("browser", func() screen.Screen { return newBrowser(app, lesson()) }) },
	}}
}

func newBrowser(app *screen.App, id string) *browser {
	b, lang := &browser{}, app.Lang
	b.note = note{
		app:     app,
		write:   b.write,
		heading: func() string { return i18n.New("in the browser", "在浏览器中").In(app.Lang) },
	}
	b.declareKeys(
		b.copyKey(i18n.New("copy the address", "复制地址"), func() string { return b.served.Address }),
		screen.Key{Names: []string{"enter"}, Help: txt.HelpBack, Do: b.close},
	)
	b.cancel = app.Go(func(ctx context.Context) func() {
		served, err := app.Library.Browse(ctx, id, lang)
		return func() { b.served, b.err = served, err }
	})
	return b
}

func (b *browser) write(t *text) {
	switch {
	case b.err != nil:
		t.plain(b.err.Error(), looks.Bad)
		return
	case b.served.Address == "":
		t.say(i18n.New("Preparing the page…", "正在准备页面…"), looks.Dim)
		return
	case b.served.Started:
		t.say(i18n.New("Your browser is opening this address:", "浏览器正在打开这个地址："), looks.Plain)
	default:
		t.say(i18n.New("No browser was found. Open this address yourself:", "没有找到浏览器，请手动打开这个地址："), looks.Plain)
	}
	t.literal(b.served.Address)
	if !b.served.Notice.IsZero() {
		t.say(b.served.Notice, looks.Yours)
	}
	t.say(i18n.New("The pages are served until you quit lockstep, and only to this computer.",
		"页面只对本机开放，退出 lockstep 后就无法访问。"), looks.Plain)
	if u, err := url.Parse(b.served.Address); err == nil {
		t.say(i18n.New("Over ssh, first forward the port from your own computer:", "如果是通过 ssh 登录的，先在自己的电脑上转发端口："), looks.Plain)
		t.literal("ssh -N -L " + u.Port() + ":" + u.Host + " HOST")
	}
}

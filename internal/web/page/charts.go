package page

import (
	"fmt"
	"html"
	"html/template"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
)

// chart is an inline SVG that takes the width and the font size of its place. So its lengths are
// percentages or ems, and its colours are the page's variables.
type chart struct {
	strings.Builder
	lang i18n.Lang
}

var toneColours = map[string]string{scene.ToneGood: "right", scene.ToneWrong: "wrong"}

func (c *chart) add(format string, args ...any) { fmt.Fprintf(c, format, args...) }

// text adds a text whose middle is y ems down. more are further attributes.
func (c *chart) text(text i18n.Text, x string, y float64, colour, more string) {
	c.add(`<text x="%s" y="%.2fem" dy=".35em" fill="var(--%s)" %s>%s</text>`, x, y, colour, more, html.EscapeString(text.In(c.lang)))
}

func (c *chart) line(x1, x2 string, y1, y2 float64, colour, more string) {
	c.add(`<line x1="%s" x2="%s" y1="%.2fem" y2="%.2fem" stroke="var(--%s)" %s/>`, x1, x2, y1, y2, colour, more)
}

func (c *chart) done(height float64) template.HTML {
	return template.HTML(fmt.Sprintf(`<svg class="chart" width="100%%" height="%.1fem" overflow="visible">%s</svg>`, height, c.String()))
}

func ems(x float64) string { return fmt.Sprintf("%.2fem", x) }

const (
	bold      = `font-weight="700" `
	centred   = `text-anchor="middle" `
	beliefBar = `stroke-width="1.1em"`
)

// RaceChart draws a race. label returns the plain text that names a variant.
func RaceChart(r *scene.Race, label func(variant string) string, lang i18n.Lang) template.HTML {
	const axis, each = 1.8, 5.2 // ems
	share := func(at float64) float64 { return 94 * at / r.Until }
	x := func(at float64) string { return fmt.Sprintf("%.1f%%", share(at)) }
	c := chart{lang: lang}
	c.text(i18n.Same("0"), "0", 0.6, "quiet", "")
	for _, at := range []float64{r.Crash, r.Until} {
		c.text(i18n.Same(scene.Rounded(at)), x(at), 0.6, "quiet", centred)
	}
	for i, h := range r.Rows {
		y := axis + float64(i)*each + 2.4
		c.text(i18n.Sprintf("%s: %s", "%s：%s", label(h.Variant), h.Wait), "0", y-1.5, "text", bold)
		c.line("0", x(r.Crash), y, y, "belief-tint", beliefBar)
		c.line("0", x(h.Granted), y, y, "truth", `stroke-width="4"`)
		c.text(h.Holder, ".3em", y, "text", bold+`stroke="var(--belief-tint)" stroke-width=".5em" paint-order="stroke"`)
		c.text(i18n.Same("✕"), x(r.Crash), y, "wrong", bold+centred)
		c.text(h.Next, x(h.Granted), y, "belief", bold+`dx=".6em"`)
		for _, l := range h.Leases {
			c.add(`<svg x="%s" y="%s" width="%s" height="1em" viewBox="0 0 1 1" preserveAspectRatio="none">`, x(l.From), ems(y+0.7), x(l.To-l.From))
			c.add(`<path d="M0 0L1 %.2fV1H0z" fill="var(--truth)" opacity=".45"/></svg>`, 1-l.Left)
		}
		if share(h.Granted) > 50 {
			c.text(h.Cause, x(h.Granted), y+1.2+min(float64(len(h.Leases)), 1), "quiet", `text-anchor="end"`)
		} else {
			c.text(h.Cause, "0", y+1.2, "quiet", "")
		}
	}
	return c.done(axis + each*float64(len(r.Rows)))
}

// QueueChart draws who watches whom. Arrows to one client share a column.
func QueueChart(queue []scene.Queuer, lang i18n.Lang) template.HTML {
	const left, bar, step, row = 2.6, 4, 1.4, 1.6 // ems
	c := chart{lang: lang}
	for i, q := range queue {
		x, y := left+bar+step*float64(q.Depth), row*(float64(i)+0.5)
		c.text(q.Name, "0", y, "text", bold)
		if q.On == scene.None {
			c.line(ems(left), ems(x), y, y, "belief", beliefBar)
			continue
		}
		const stroke = `stroke-width="2" stroke-linecap="round"`
		on := row * (float64(q.On) + 0.5)
		tip := x - step + 0.35
		c.line(ems(left), ems(x), y, y, "quiet", stroke+` stroke-dasharray="0 6"`)
		c.line(ems(x), ems(x), y, on, "belief", stroke)
		c.line(ems(x), ems(tip), on, on, "belief", stroke)
		c.line(ems(tip), ems(tip+0.35), on, on-0.25, "belief", stroke)
		c.line(ems(tip), ems(tip+0.35), on, on+0.25, "belief", stroke)
		if !q.Fate.IsZero() {
			c.text(i18n.Sprintf("! %s", "! %s", q.Fate), ems(x+step+0.6), y, toneColours[q.Tone], bold)
		}
	}
	return c.done(row * float64(len(queue)))
}

// chartsOf returns an ending's race, or the queue of each outcome, or nil.
func (p *Page) chartsOf(e scene.Ending) (charts []i18n.Text) {
	if e.Race != nil {
		return []i18n.Text{i18n.Of(func(lang i18n.Lang) string {
			return string(RaceChart(e.Race, func(name string) string { return p.variant(name).Title.In(lang) }, lang))
		})}
	}
	for _, o := range e.Outcomes {
		if o.Queue == nil {
			return nil
		}
		charts = append(charts, i18n.Of(func(lang i18n.Lang) string { return string(QueueChart(o.Queue, lang)) }))
	}
	return charts
}

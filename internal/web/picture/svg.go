package picture

import (
	"cmp"
	"io"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/layout"
)

// Columns in pixels. The width is about that of a README.
const (
	width        = 900.0
	margin       = 28.0
	right        = width - margin
	narrationX   = 490.0
	headlineRoom = narrationX - margin - 28
)

// SVG writes a still of one moment, 900 pixels wide. It has its own background and follows
// the viewer's colour scheme. It fails if r.At names no moment, or with [scene.ErrTooLarge].
func SVG(w io.Writer, r Selection) error {
	v, err := open(r, (*view).decisiveEvent)
	if err != nil {
		return err
	}
	if r.At == "" {
		v.rewindToDeadlock()
		v.advanceOverRenewals()
	}
	v.layout = layout.Of(v.Run)
	var body layer
	y := v.drawTitle(&body)
	if notice := v.notice(); notice != "" {
		y = drawParagraph(&body, notice, bold(14, fault), margin, y-2, 3) + 6
	}
	y = v.drawStory(&body, y)
	for _, text := range v.brokenNow() {
		y = drawParagraph(&body, text, bold(14, wrong), margin, y, 2)
	}
	f := newFigure(v, y, frame{right: right, ahead: v.roomAhead(), stretch: 1})
	y = f.draw(&body)
	body.path(format("M%v %vH%v", margin, y+0.5, right), none, stroke(rule, 1))
	f.drawLegend(&body, y+21, right-50)
	body.text("lockstep", bold(12, ink), spot{right, y + 21, atEnd})
	height := int(y + 44)

	var out layer
	out.add(`%[1]s width="%[2]v" height="%[3]v" viewBox="0 0 %[2]v %[3]v" role="img" xml:lang="%[4]s" font-family="%[5]s" stroke-linejoin="round">`,
		svgSignature, width, height, escapeXML(string(cmp.Or(r.Lang, i18n.English))), sansFonts)
	out.add(`<title>%s</title>`, escapeXML(r.title()))
	out.add(`<desc>%s</desc>`, escapeXML(strings.Join(append([]string{timeText(v.now.At), v.headline()}, v.brokenNow()...), ". ")))
	out.add(`<style>%s</style>`, darkStyle())
	out.rect(box{0.5, 0.5, width - 0.5, float64(height) - 0.5}, paper, ` rx="12"`+stroke(rule, 1))
	out.add(`%s</svg>`, body.String())
	_, err = io.WriteString(w, out.String())
	return err
}

// drawTitle returns the y below what it has drawn, as do the functions that follow.
func (v *view) drawTitle(l *layer) float64 {
	const y = 38
	f := bold(13, ink)
	variant := f.cut(v.source.variant(), 260)
	pill := box{right - f.width(variant) - 28, y - 14, right, y + 14}
	if variant != "" {
		l.rect(pill, none, ` rx="14"`+stroke(quiet, 1))
		l.text(variant, f, spot{(pill.x1 + pill.x2) / 2, y, atMiddle})
	}
	room := pill.x1 - margin - 24
	f = bold(24, ink).fit(v.source.title(), room, 16)
	l.text(f.cut(v.source.title(), room), f, spot{margin, y, atStart})
	l.path(format("M%v 66.5H%v", margin, right), none, stroke(rule, 1))
	return 80
}

// drawStory draws the headline and the narration: side by side, or under each other if the
// headline needs the whole width.
func (v *view) drawStory(l *layer, y float64) float64 {
	if h, fits := v.layOutHeadline(headlineRoom, 38); fits {
		return max(h.draw(l, y), v.drawNarration(l, narrationX, y))
	}
	h, _ := v.layOutHeadline(right-margin, 20)
	return v.drawNarration(l, margin, h.draw(l, y)-4)
}

func (v *view) drawNarration(l *layer, x, y float64) float64 {
	l.text(timeText(v.now.At), bold(15, ink), spot{x, y + 10, atStart})
	return drawParagraph(l, v.narration(), plain(15.5, ink), x, y+25, 10) + 8
}

func drawParagraph(l *layer, text string, f font, x, y float64, mostLines int) float64 {
	for _, line := range f.wrap(text, right-x, mostLines) {
		l.text(line, f, spot{x, y + 0.75*f.size, atStart})
		y += 1.5 * f.size
	}
	return y
}

// drawLegend explains the signs so far, in type that fits before x = end.
func (f *figure) drawLegend(l *layer, y, end float64) {
	const sample, gap = 31, 17
	keys, texts := f.layout.Keys(f.step), ""
	for _, key := range keys {
		texts += f.in(key.Meaning)
	}
	x, small := margin, plain(12, quiet).fit(texts, end-margin-float64(len(keys))*(sample+gap), 8)
	for _, key := range keys {
		l.shape(key.Sample, box{x1: x, y1: y}, "")
		l.text(f.in(key.Meaning), small, spot{x + sample, y, atStart})
		x += small.width(f.in(key.Meaning)) + sample + gap
	}
}

// Package termsvg turns a frame of the terminal into an SVG picture for the documentation.
// Every character is placed in its own cell and box signs are shapes, so the picture does not
// depend on the reader's font.
package termsvg

import (
	"fmt"
	"html"
	"maps"
	"slices"
	"strconv"
	"strings"
)

const (
	margin   = 14 // around the cells, in pixels
	baseline = 15 // from the top of a cell
	fonts    = `ui-monospace,SFMono-Regular,Menlo,Consolas,'DejaVu Sans Mono','Liberation Mono',monospace`
)

// Render returns the picture of a frame on a dark terminal of the given size in cells. Screen
// readers announce the title. It fails for escape sequences other than attributes and the
// colours 16 to 255.
func Render(frame string, columns, rows int, title string) (string, error) {
	cells, err := parse(frame)
	if err != nil {
		return "", fmt.Errorf("termsvg: %w", err)
	}
	var b strings.Builder
	width, height := columns*cellWidth+2*margin, rows*cellHeight+2*margin
	fmt.Fprintf(&b, `<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" viewBox="0 0 %[1]d %[2]d" role="img">`+"\n", width, height)
	fmt.Fprintf(&b, "<title>%s</title>\n", html.EscapeString(title))
	// The border sets the terminal off from a dark page.
	fmt.Fprintf(&b, `<rect x=".5" y=".5" width="%d" height="%d" rx="8" fill="%s" stroke="#484f58"/>`+"\n", width-1, height-1, background)
	fmt.Fprintf(&b, `<g transform="translate(%d %[1]d)" font-family="%s" font-size="16" text-anchor="middle">`+"\n", margin, fonts)
	writeBackgrounds(&b, cells)
	writeText(&b, writeShapes(&b, cells))
	b.WriteString("</g>\n</svg>\n")
	return b.String(), nil
}

// paths collects one path for each set of attributes. Parts of one path join without a seam
// at any scale, which separate elements do not.
type paths map[string]string

func (p paths) write(b *strings.Builder) {
	for _, attributes := range slices.Sorted(maps.Keys(p)) {
		fmt.Fprintf(b, "<path %s d=%q/>\n", attributes, p[attributes])
	}
}

func writeBackgrounds(b *strings.Builder, cells []cell) {
	p := paths{}
	behind := func(c cell) string { _, color := c.colors(); return color }
	for _, run := range runs(cells, behind) {
		if first, last := run[0], run[len(run)-1]; behind(first) != background {
			x, y, width := first.x*cellWidth, first.y*cellHeight, (last.x+last.width-first.x)*cellWidth
			p[`fill="`+behind(first)+`"`] += box(float64(x), float64(y), float64(width), cellHeight)
		}
	}
	p.write(b)
}

// writeShapes draws the box signs and underlines, and returns the cells that need a font.
func writeShapes(b *strings.Builder, cells []cell) (rest []cell) {
	p := paths{}
	for _, c := range cells {
		if c.underline {
			p[c.paint("fill")] += box(float64(c.x*cellWidth), float64(c.y*cellHeight+baseline+2), float64(c.width*cellWidth), 1)
		}
		switch path, stroked := shape(c); {
		case stroked:
			p[`fill="none" `+c.paint("stroke")] += path
		case path != "":
			p[c.paint("fill")] += path
		case c.char != " ":
			rest = append(rest, c)
		}
	}
	p.write(b)
	return rest
}

func writeText(b *strings.Builder, cells []cell) {
	attributes := func(c cell) string {
		if c.bold {
			return c.paint("fill") + ` font-weight="bold"`
		}
		return c.paint("fill")
	}
	for _, run := range runs(cells, attributes) {
		var centres, chars []string
		for _, c := range run {
			centres, chars = append(centres, strconv.Itoa(c.x*cellWidth+c.width*midX)), append(chars, c.char)
		}
		fmt.Fprintf(b, `<text y="%d" %s x="%s">%s</text>`+"\n",
			run[0].y*cellHeight+baseline, attributes(run[0]), strings.Join(centres, " "), html.EscapeString(strings.Join(chars, "")))
	}
}

// paint returns the attributes that give a fill or a stroke the colour of the text.
func (s style) paint(property string) string {
	color, _ := s.colors()
	if s.faint {
		return property + `="` + color + `" opacity=".55"`
	}
	return property + `="` + color + `"`
}

// runs groups successive cells of a row that have the same key.
func runs(cells []cell, key func(cell) string) (out [][]cell) {
	for i, c := range cells {
		if i == 0 || c.y != cells[i-1].y || key(c) != key(cells[i-1]) {
			out = append(out, nil)
		}
		out[len(out)-1] = append(out[len(out)-1], c)
	}
	return out
}

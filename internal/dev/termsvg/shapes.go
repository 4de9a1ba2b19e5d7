package termsvg

import (
	"fmt"
	"strings"
)

// The size of a cell in pixels, and half of it.
const (
	cellWidth, cellHeight = 10, 20
	midX, midY            = cellWidth / 2, cellHeight / 2
)

// arms gives the weight of a box sign's lines to the left, right, top and bottom: 1 is light, 3 heavy.
var arms = map[string]string{
	"─": "1100", "│": "0011", "┌": "0101", "┐": "1001", "└": "0110", "┘": "1010",
	"├": "0111", "┤": "1011", "┬": "1101", "┴": "1110", "┼": "1111",
	"━": "3300", "┃": "0033", "┏": "0303", "┓": "3003", "┗": "0330", "┛": "3030",
	"┣": "0333", "┫": "3033", "┳": "3303", "┻": "3330", "╋": "3333",
	"╴": "1000", "╶": "0100", "╵": "0010", "╷": "0001", "╸": "3000", "╺": "0300", "╹": "0030", "╻": "0003",
	"┿": "3311", "╂": "1133", "┯": "3301", "┷": "3310",
}

// outlines holds other signs as paths from the top left corner of their cell.
var outlines = map[string]string{
	"█": "h10v20h-10z", "▀": "h10v10h-10z", "▄": "m0 10h10v10h-10z", "▌": "h5v20h-5z", "▐": "m5 0h5v20h-5z",
	"┊": "m4.5 1" + strings.Repeat("h1v3h-1zm0 5", 4), "╎": "m4.5 2h1v6h-1zm0 10h1v6h-1z",
	"╌": "m1 9.5h3v1h-3zm5 0h3v1h-3z", "╍": "m1 8.5h3v3h-3zm5 0h3v3h-3z",
	"░": "m1 1" + strings.Repeat("h1.5v1.5h-1.5zm5 0h1.5v1.5h-1.5zm-2.5 2.5h1.5v1.5h-1.5zm5 0h1.5v1.5h-1.5zm-7.5 2.5", 4),
}

// strokes holds signs that are thin lines, as paths from the top left corner of their cell.
var strokes = map[string]string{
	"╭": "m5 20v-5a5 5 0 0 1 5-5", "╮": "m5 20v-5a5 5 0 0 0-5-5", "╰": "m5 0v5a5 5 0 0 0 5 5", "╯": "m5 0v5a5 5 0 0 1-5 5",
	"╱": "m0 20l10-20", "╲": "l10 20", "╳": "l10 20m-10 0l10-20",
}

// shape returns the path of a sign that must join its neighbours, and whether to stroke it
// instead of filling it. It returns "" for a character that the font may draw.
func shape(c cell) (path string, stroked bool) {
	x, y := float64(c.x*cellWidth), float64(c.y*cellHeight)
	corner := fmt.Sprintf("M%g %g", x, y)
	switch {
	case outlines[c.char] != "":
		return corner + outlines[c.char], false
	case strokes[c.char] != "":
		return corner + strokes[c.char], true
	case arms[c.char] == "":
		return "", false
	}
	a := arms[c.char]
	left, right, top, bottom := float64(a[0]-'0'), float64(a[1]-'0'), float64(a[2]-'0'), float64(a[3]-'0')
	overX, overY := max(top, bottom)/2, max(left, right)/2 // an arm reaches across the one that it meets
	if left == right {
		path = box(x, y+midY-left/2, cellWidth, left)
	} else {
		path = box(x, y+midY-left/2, midX+overX, left) + box(x+midX-overX, y+midY-right/2, midX+overX, right)
	}
	if top == bottom {
		return path + box(x+midX-top/2, y, top, cellHeight), false
	}
	return path + box(x+midX-top/2, y, top, midY+overY) + box(x+midX-bottom/2, y+midY-overY, bottom, midY+overY), false
}

// box returns the path of a rectangle, or "" if it is empty.
func box(x, y, width, height float64) string {
	if width == 0 || height == 0 {
		return ""
	}
	return fmt.Sprintf("M%g %gh%gv%gh%gz", x, y, width, height, -width)
}

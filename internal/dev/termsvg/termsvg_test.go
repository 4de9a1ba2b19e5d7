package termsvg

import (
	"encoding/xml"
	"strings"
	"testing"
)

func TestRender(t *testing.T) {
	svg, err := Render("锁 <\n\x1b[1;7;38;5;221m B\x1b[m\x1b[38;5;244;48;5;24m┏━\x1b[m", 4, 2, "A & B")
	if err != nil {
		t.Fatal(err)
	}
	if err := xml.Unmarshal([]byte(svg), new(struct{})); err != nil {
		t.Error(err)
	}
	for what, want := range map[string]string{
		"the title":             "<title>A &amp; B</title>",
		"a wide character":      `<text y="15" fill="#e4e4e4" x="10 35">锁&lt;</text>`,
		"the text of a chip":    `<text y="35" fill="#17171b" font-weight="bold" x="15">B</text>`,
		"the ground of a chip":  `<path fill="#ffd75f" d="M0 20h20v20h-20z"/>`,
		"a band":                `<path fill="#005f87" d="M20 20h20v20h-20z"/>`,
		"a corner and its line": `<path fill="#808080" d="M23.5 28.5h6.5v3h-6.5zM23.5 28.5h3v11.5h-3zM30 28.5h10v3h-10z"/>`,
	} {
		if !strings.Contains(svg, want) {
			t.Errorf("%s is missing: want %s in\n%s", what, want, svg)
		}
	}
}

func TestRender_unsupportedSequence(t *testing.T) {
	for _, frame := range []string{"\x1b[31mred", "\x1b[38;5;9mred", "\x1b[38;5m", "\x1b[2J"} {
		if _, err := Render(frame, 4, 1, ""); err == nil {
			t.Errorf("%q: no error", frame)
		}
	}
}

package looks

import (
	"io/fs"
	"os"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/tui/internal/cells"
)

// singles returns the signs that must be one cell wide, by name.
func singles(g *Glyphs) map[string]string {
	return map[string]string{
		"cursor": g.Cursor, "rule": g.Rule, "column": g.Column,
		"lane": g.Lane, "paused": g.Paused, "pausedMark": g.PausedMark, "ended": g.Ended, "crashed": g.Crashed,
		"holds": g.Holds, "doubts": g.Doubts, "works": g.Works, "store": g.Store,
		"end": g.End, "left": g.Left, "right": g.Right, "openLeft": g.OpenLeft, "openRight": g.OpenRight,
		"line": g.Line, "dash": g.Dash, "lost": g.Lost,
		"own": g.Own, "fault": g.Fault,
		"resume": g.Resume, "broken": g.Broken, "parted": g.Parted, "hit": g.Hit,
		"full": g.Full, "rest": g.Rest,
	}
}

func TestGlyphs_oneCell(t *testing.T) {
	for name, g := range map[string]*Glyphs{"unicode": &unicodeGlyphs, "ascii": &asciiGlyphs} {
		for sign, s := range singles(g) {
			if w := cells.Width(s); w != 1 {
				t.Errorf("%s: %s is %q, %d cells", name, sign, s, w)
			}
		}
	}
	for char, s := range typography {
		if cells.Width(char) != cells.Width(s) {
			t.Errorf("%q is replaced by %q, which has another width", char, s)
		}
	}
}

func TestASCII_everySignOfTheLessons(t *testing.T) {
	lessons := os.DirFS("../../../lessons")
	err := fs.WalkDir(lessons, ".", func(path string, _ fs.DirEntry, err error) error {
		isEnglish := strings.HasPrefix(path, "en/") || strings.HasSuffix(path, "/en.md")
		if err != nil || !isEnglish {
			return err
		}
		text, err := fs.ReadFile(lessons, path)
		for _, char := range string(text) {
			if char >= 0x80 && (typography[string(char)] == "" || ASCII(string(char)) == string(char)) {
				t.Errorf("%s: %q has none", path, char)
			}
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}
}

// Signs that can appear in the same position must differ.
func TestGlyphs_oneMeaning(t *testing.T) {
	for name, g := range map[string]*Glyphs{"unicode": &unicodeGlyphs, "ascii": &asciiGlyphs} {
		seen := map[string]bool{}
		for _, sign := range []string{g.Fault, g.Resume, g.Own, g.Parted, g.Broken, g.Hit} {
			if seen[sign] {
				t.Errorf("%s: %q stands for two things", name, sign)
			}
			seen[sign] = true
		}
	}
	if typography[unicodeGlyphs.Parted] != asciiGlyphs.Parted {
		t.Error("texts that name the sign of a parting name another one")
	}
}

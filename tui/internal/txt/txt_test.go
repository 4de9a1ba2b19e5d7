package txt

import (
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/tui/internal/catalog"
)

var verb = regexp.MustCompile(`%[a-z]`)

// Keys declare their texts in place, so the test reads the sources of all of tui.
func TestNew_sameVerbsInBothLanguages(t *testing.T) {
	const literal = `"((?:\\.|[^"\\])*)"`
	call := regexp.MustCompile(`(?:txt\.|= )New\(\s*` + literal + `,\s*` + literal)
	root, checked := os.DirFS("../.."), 0
	err := fs.WalkDir(root, ".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") {
			return err
		}
		src, err := fs.ReadFile(root, path)
		for _, m := range call.FindAllStringSubmatch(string(src), -1) {
			checked++
			en, zh := m[1], m[2]
			if en == "" || zh == "" || !slices.Equal(verb.FindAllString(en, -1), verb.FindAllString(zh, -1)) {
				t.Errorf("%s: English %q does not match Chinese %q", path, en, zh)
			}
		}
		return err
	})
	if err != nil || checked < 100 {
		t.Errorf("checked %d texts; error: %v", checked, err)
	}
}

func TestFormat_noSpaceBetweenChinese(t *testing.T) {
	for arg, want := range map[string]string{"行 mug": "持有行 mug", "mug": "持有 mug"} {
		if got := SessionHolds.Format(catalog.Chinese, arg); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

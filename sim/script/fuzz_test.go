package script

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/textfile"
)

// FuzzParse: no input makes the parser panic, every mistake has a place in the
// file, and what parses is formatted to a fixed point that means the same.
func FuzzParse(f *testing.F) {
	for _, src := range scenarioFiles(f) {
		f.Add(string(src))
	}
	f.Add(base)
	f.Add(base + deciding)
	f.Add("variant only expect violaton mutual-exclusion\nclient A: aquire; work 400; release\n")
	for _, src := range []string{
		"title a\rfoo\rbar", "\xff\xfe\x00\x4e\x00\x4e\x00\x4e\x00\x4e\x01\x00", " title x\n\u3000client A: try",
		"title a\u00a0#b # c\nclient A: try", "title \u3000#\nclient A: try",
	} {
		f.Add(src)
	}
	for _, steps := range []string{
		"a, b = SELECT 1, 2; if a IS NULL stop; if b is not null c,d=SELECT $a, $b or-continue",
		"a, , = SELECT 1", "a，b＝SELECT 1; if a IS NOT", "a = try; if a == nil a, a = COMMIT",
		"a = SELECT b[:a], c::a; SELECT (:a",
	} {
		f.Add(withSQL + "client A: " + steps)
	}
	for _, text := range slices.Sorted(maps.Keys(pastedSQL)) {
		f.Add(withSQL + text)
	}
	for _, line := range exampleLines() {
		f.Add(backdrop + line + "\n")
	}
	f.Fuzz(func(t *testing.T, src string) {
		s, err := Parse("x.scn", []byte(src))
		if err != nil {
			checkMistakes(t, src, err)
			_, draft := parseDraft("x.scn", []byte(src))
			draft.SQL()
			return
		}
		checkFormat(t, s)
		if again, err := s.WithGoldens(nil); err != nil || string(again) != string(Format(s)) {
			t.Errorf("replacing no trace changes the file: %v\n%s", err, again)
		}
	})
}

func checkMistakes(t *testing.T, src string, err error) {
	t.Helper()
	src = textfile.Decode([]byte(src))
	lines := strings.Count(src, "\n") + 2
	before := firstPos
	for _, e := range err.(Errors) {
		if e.Pos.Line < 1 || e.Pos.Col < 1 || e.Pos.Line > lines || e.Pos.Col > len(src)+1 {
			t.Errorf("not a place in the file: %v", e)
		}
		if e.Pos.compare(before) < 0 {
			t.Errorf("out of order: %v", e)
		}
		if e.Msg == "" || strings.Contains(e.Msg, "\n") {
			t.Errorf("not one line: %q", e.Msg)
		}
		before = e.Pos
	}
}

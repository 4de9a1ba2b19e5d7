package cli

import (
	"encoding/binary"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/lockstep-sim/lockstep/internal/base/shell"
)

// Files and arguments as people really type and save them.

const typed = `title 崩溃 ᭛
variant crash expect no-violation
client A: acquire;
    work 10s; release
client B: at 100ms acquire; work 1s; release
fault crash A at 500ms
expect owner at 1s = A
`

func inUTF16(order binary.AppendByteOrder, text string) string {
	var out []byte
	for _, unit := range utf16.Encode([]rune("\ufeff" + text)) {
		out = order.AppendUint16(out, unit)
	}
	return string(out)
}

func TestRun_savedAnotherWay(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "x.scn", typed)
	want := lockstep("run", "x.scn")
	if want.stderr != "" {
		t.Fatal(want.stderr)
	}
	for name, text := range map[string]string{
		"UTF-16LE":               inUTF16(binary.LittleEndian, strings.ReplaceAll(typed, "\n", "\r\n")),
		"UTF-16BE":               inUTF16(binary.BigEndian, typed),
		"CR":                     strings.ReplaceAll(typed, "\n", "\r"),
		"indented":               "    " + strings.ReplaceAll(typed, "\n", "\n    "),
		"indented but the first": strings.ReplaceAll(typed, "\n", "\n\t"),
	} {
		write(t, "x.scn", text)
		if got := lockstep("run", "x.scn"); got != want {
			t.Errorf("%s: got %+v, want %+v", name, got, want)
		}
		// In UTF-16, the title's last character has the bytes of ESC [.
		if shown := lockstep("show", "x.scn", "--full").stdout; !strings.Contains(shown, "崩溃") || strings.Contains(shown, "\x1b") {
			t.Errorf("%s: show prints %q", name, shown)
		}
	}
}

func TestVerify_namesInAFolder(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "ok.scn", typed)
	write(t, "._ok.scn", "\x00\x05\x16\x07")
	write(t, ".#ok.scn", "an editor's lock")
	write(t, "FAIL.SCN", strings.Replace(typed, "= A", "= B", 1))
	if got := lockstep("verify", "."); !strings.Contains(got.stdout, "2 scenarios, 2 variants: 1 variant failed\n") {
		t.Errorf("got %+v", got)
	}
}

func TestRun_doubts(t *testing.T) {
	t.Chdir(t.TempDir())
	for head, want := range map[string]string{
		"title Bug #42 in checkout": "x.scn:1:11: #42 starts a comment",
		`lock "order 1"`:            `x.scn:1:6: the key is "order, with its quotation mark`,
		"title Bug (#42) # a note":  "",
	} {
		write(t, "x.scn", head+"\nclient A: try; release\n")
		if got := lockstep("run", "x.scn"); got.stdout == "" || !strings.Contains(got.stderr, want) || want == "" && got.stderr != "" {
			t.Errorf("%s: got %+v, want the notice %q", head, got, want)
		}
	}
}

func TestRun_timesAsPrinted(t *testing.T) {
	want := lockstep("run", "redis/02", "--at", "2304ms", "--if", "pause A at 102ms for 1300ms", "--set", "ttl=250ms")
	got := lockstep("run", "redis/02", "--at", "2,304 ms", "--if", "pause A at 102 ms for 1,300 ms", "--set", "ttl=250 ms")
	if got != want || got.stdout == "" {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestRun_json(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "run.json", `{"version": 1}`)
	if got := lockstep("run", "run.json"); !strings.Contains(got.stderr, "run.json is JSON, not a scenario") {
		t.Errorf("got %+v", got)
	}
}

func TestBreak_hashInFileName(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "#1.scn", "client A: acquire; work 1s\nclient B: acquire; release\nuntil 2m\n")
	got := lockstep("break", "./#1.scn", "--runs", "100", "--save", "STORY.SCN")
	if !strings.HasPrefix(read(t, "STORY.SCN"), "title \u00a0#1.scn\n") {
		t.Errorf("got %+v", got)
	}
}

func TestExport_faultNeverStrikes(t *testing.T) {
	got := lockstep("export", "redis/02", "--if", "pause A after GET for 1s", "--format", "text", "-o", "-")
	if !strings.Contains(got.stderr, "never reaches this place") {
		t.Errorf("got %q", got.stderr)
	}
}

func TestExport_tilde(t *testing.T) {
	home := t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	t.Chdir(t.TempDir())
	got := lockstep("export", "redis/02", "--output=~/bug.txt")
	if _, err := os.Stat(filepath.Join(home, "bug.txt")); err != nil {
		t.Errorf("%v after %+v", err, got)
	}
}

func TestShellWord(t *testing.T) {
	for path, want := range map[string]string{"a/b.scn": "a/b.scn", "-e": "./-e", "it's": `'it'\''s'`, "a\u202eb": `$'a\342\200\256b'`} {
		if got := shell.Path(path); got != want {
			t.Errorf("%q: got %s, want %s", path, got, want)
		}
	}
}

package yamlfile

import (
	"reflect"
	"regexp"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
)

type inner struct{ Code string }

type sample struct {
	Name    string
	IsOpen  bool `yaml:"is-open"`
	List    []string
	Texts   map[string]i18n.Text
	Next    *inner
	Pattern *regexp.Regexp
	inner   `yaml:",inline"`
}

func TestDecode(t *testing.T) {
	want := sample{
		Name: "12", IsOpen: true, List: []string{}, Texts: map[string]i18n.Text{"a": i18n.New("lock", "锁")},
		Next: &inner{"12"}, inner: inner{"one\ntwo\n"},
	}
	for name, src := range map[string]string{
		"plain": "name: &n 12\nis-open: true\nlist: []\ntexts:\n  a: [lock, 锁]\nnext: {code: *n}\ncode: |\n  one\n  two\n",
		"BOM and CRLF": "\ufeffname: 12\r\nis-open: true\r\nlist: []\r\ntexts:\r\n  a: [lock, 锁]\r\n" +
			"next: {code: 12}\r\ncode: |\r\n  one\r\n  two\r\n",
	} {
		var got sample
		if _, err := Decode("f.yaml", []byte(src), &got); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %+v, %v", name, got, err)
		}
	}
}

func TestDecode_mistakes(t *testing.T) {
	const notAText = "f.yaml:2: a text must be one string, or [English, Chinese]; quote one that has a comma or a colon"
	for _, c := range []struct{ name, src, want string }{
		{"unknown keys", "lsit: []\nnext:\n  zzz: b", `f.yaml:1: unknown key "lsit"` + "\n" + `f.yaml:3: unknown key "zzz"`},
		{"repeated key", "name: a\n\nname: b", `f.yaml:3: mapping key "name" already defined at line 1`},
		{"list for string", "\nname: [a]", "f.yaml:2: expected one value of type string"},
		{"string for list", "list: a", "f.yaml:1: expected a list"},
		{"string for keys", "next: a", "f.yaml:1: expected keys with values"},
		{"one language", "texts:\n  a: [lock]", notAText},
		{"empty language", "texts:\n  a: [lock, '']", notAText},
		{"unquoted comma", "texts:\n  a: [lock, unlock, 锁]", notAText},
		{"unquoted colon", "texts:\n  a: [lock: yes, 锁]", notAText},
		{"draft", "texts:\n  a: lock", "f.yaml:2: write [English, Chinese]; texts without Chinese: 1"},
		{"syntax", "name: a\nlist: b: c", "f.yaml:2: mapping values are not allowed in this context"},
		{"own syntax", "name: a\npattern: (", "f.yaml:2: error parsing regexp: missing closing ): `(`"},
		{"empty file", "# nothing\n", "f.yaml:1: the file is empty"},
	} {
		if _, err := Decode("f.yaml", []byte(c.src), new(sample)); err == nil || err.Error() != c.want {
			t.Errorf("%s: got %v, want %s", c.name, err, c.want)
		}
	}
}

func TestDecodeDraft(t *testing.T) {
	var got sample
	if _, err := DecodeDraft("f.yaml", []byte("texts: {a: lock}"), &got); err != nil || got.Texts["a"] != i18n.Same("lock") {
		t.Errorf("got %+v, %v", got, err)
	}
}

func TestSource_Errorf(t *testing.T) {
	source, err := Decode("f.yaml", []byte("# comment\nname: a\nlist:\n  - b\n  - c\n"), new(sample))
	if err != nil {
		t.Fatal(err)
	}
	for path, want := range map[string]string{
		"list": "f.yaml:3: no", "list.1": "f.yaml:5: no", "list.7": "f.yaml:3: no", "next.code": "f.yaml:2: no",
	} {
		if got := source.Errorf(path, "no").Error(); got != want {
			t.Errorf("%s: got %s, want %s", path, got, want)
		}
	}
}

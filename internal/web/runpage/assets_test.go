package runpage

import (
	"testing"
	"testing/fstest"

	"github.com/lockstep-sim/lockstep/base/textfile"
	"github.com/lockstep-sim/lockstep/internal/web/runpage/browsertest"
)

func TestWords_matchTheCode(t *testing.T) {
	browsertest.CheckWords(t, playerScript()+textfile.Embedded(assets, "page.html"), words)
}

func TestBundle_keepsStrings(t *testing.T) {
	const body = `const glob = "js/*.js";
const end = '*/', address = "http://x//y", slashes = /\/*/;
const said = 'import "./a.js"; export ';
`
	files := fstest.MapFS{
		"js/main.js": {Data: []byte("// A comment.\nimport {\n  a,\n} from \"./a.js\";\nimport \"./a.js\";\n\n/**\n * Another.\n */\n" + body)},
		"js/a.js":    {Data: []byte("/** @type {number} */ export const a =\r\n  1;")},
	}
	if got, want := Bundle(files, "js/main.js"), "const a =\n1;\n"+body; got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

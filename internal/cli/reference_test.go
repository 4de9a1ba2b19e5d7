package cli

import (
	"strings"
	"testing"
)

func TestGlossary_releasedChineseNames(t *testing.T) {
	for line := range strings.Lines(read(t, "testdata/released-terms.txt")) {
		id, name, _ := strings.Cut(strings.TrimSpace(line), " ")
		got, want := lockstep("glossary", name, "--lang", "zh"), lockstep("glossary", id, "--lang", "zh")
		if got.status != statusOK || got.stdout != want.stdout {
			t.Errorf("%s does not open %s: %.20q %s", name, id, got.stdout, got.stderr)
		}
	}
}

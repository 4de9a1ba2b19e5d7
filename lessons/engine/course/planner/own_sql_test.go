package planner

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestBuild_ownFileNamesAllRefusedSQL(t *testing.T) {
	file := filepath.Join(t.TempDir(), "refused.scn")
	text := strings.NewReplacer("(id INT)", "(id INT REFERENCES orders)", "(42)", "(42) RETURNING id").Replace(payout)
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	_, err := buildText(t, "title T\n5 "+file)
	if err == nil || !strings.Contains(err.Error(), "--database") ||
		!strings.Contains(err.Error(), "drop each REFERENCES") || strings.Count(err.Error(), "RETURNING") != 1 {
		t.Errorf("got %v", err)
	}
}

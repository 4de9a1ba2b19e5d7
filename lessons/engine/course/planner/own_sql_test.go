package planner

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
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

func TestInterview_showsTheFixToBreak(t *testing.T) {
	file := filepath.Join(t.TempDir(), "own.scn")
	const text = `store postgres
sql CREATE TABLE bills (id INT, kind INT)
sql CREATE UNIQUE INDEX once ON bills (id, kind) when variant=index
rule once <= 1: SELECT count(*) FROM bills
variant bug
variant index
variant other
client W[2] when variant=bug,index: n = SELECT count(*) FROM bills; if n > 0 stop; INSERT INTO bills VALUES (1, $i)
client W[2] when variant=other: n = SELECT count(id) FROM bills; if n > 0 stop; INSERT INTO bills VALUES (1, $i)
puzzle goal once
puzzle moves: order
`
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	in := mustInterview(t, fmt.Sprintf("interview T\n5 min puzzle %q index\n5 min puzzle %[1]q other", file), i18n.English, 1)
	if got := in.Topics[0].Text; !strings.Contains(got, "`CREATE UNIQUE INDEX once ON bills (id, kind)`") {
		t.Errorf("the candidate does not see the index: %s", got)
	}
	if got := in.Topics[1].Text; strings.Contains(got, "precaution") {
		t.Errorf("the text repeats a step of the board: %s", got)
	}
}

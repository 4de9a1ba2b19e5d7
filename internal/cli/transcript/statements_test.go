package transcript_test

import (
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/cli/transcript"
)

const oneRow = "sql CREATE TABLE t (id INT PRIMARY KEY, v INT)\nsql INSERT INTO t VALUES (1, 0)\n"

func TestWrite_briefShowsAFailedStatement(t *testing.T) {
	const waits = "check no-conflict-error\nclient A: BEGIN; UPDATE t SET v = 1 WHERE id = 1; work 60s; COMMIT\n" +
		"client B: at 10ms BEGIN; UPDATE t SET v = 2 WHERE id = 1; COMMIT"
	for head, want := range map[string][]string{
		"store mysql\n": {"B: UPDATE: timeout", "No invariant broke"},
		"store postgres\nparam isolation=repeatable-read\n": {"B: UPDATE: conflict", "Broken invariants: no-conflict-error"},
	} {
		text := transcribe(t, head+oneRow+waits, transcript.Options{Lang: i18n.English, Brief: true})
		if !strings.Contains(text, want[0]) || !strings.Contains(text, want[1]) || strings.Contains(text, "A: UPDATE") {
			t.Errorf("want %q, and none of A's statements, in\n%s", want, text)
		}
	}
}

func TestWrite_guardThatNullPasses(t *testing.T) {
	const notice = `Notice: A skips its stop because got is NULL. As in SQL, no comparison with NULL is true, not even "!=". ` +
		`Test for it with "if got IS NULL".`
	const abort = "BEGIN; INSERT INTO t VALUES (1, 0) or-continue; "
	for steps, want := range map[string]string{
		"got = INSERT INTO t VALUES (1, 0) or-continue; if got = 0 stop":            notice,
		"got = SELECT v FROM t WHERE id = 2; if got != 1 stop":                      notice,
		abort + "id, got = SELECT 1, 2 or-continue; if got = 0 stop":                notice,
		"got = SELECT v FROM t WHERE id = 2; if got != 1 stop; if got IS NULL stop": "",
		"got = SELECT v FROM t WHERE id = 2; if got = 1 stop":                       "",
		"got = SELECT v FROM t WHERE id = 1; if got != 0 stop":                      "",
	} {
		scenario := "store postgres\n" + oneRow + "client A: " + steps + "; INSERT INTO t VALUES (3, 0)"
		if got := lineWith(t, scenario, i18n.English, "Notice"); got != want {
			t.Errorf("%s: got %q, want %q", steps, got, want)
		}
	}
}

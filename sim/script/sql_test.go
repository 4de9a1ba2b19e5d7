package script

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
)

// statementsOf returns the SQL of a scenario, as written.
func statementsOf(s *Scenario) (out []string) {
	for _, line := range s.Schema {
		out = append(out, line.Statement.Text)
	}
	for _, r := range s.Rules {
		out = append(out, r.Query.Text)
	}
	for _, c := range s.Clients {
		for _, st := range c.Steps {
			if st.IsSQL() {
				out = append(out, st.Args[0].Text)
			}
		}
	}
	return out
}

const withSQL = "store redis mysql\n"

var pastedSQL = map[string][]string{
	"client A: begin; Select 1;COMMIT;":                                          {"begin", "Select 1", "COMMIT"},
	"client A: SELECT ' #;，$x--' , `a;b`  # note":                                {"SELECT ' #;，$x--' , `a;b`"},
	"client A: SELECT 1 -- it's; not\n  FROM t -- end":                           {"SELECT 1 -- it's; not\n  FROM t"},
	"client A:\n  UPDATE t SET\n   title = 'a\n\nb';\n  release":                 {"UPDATE t SET\n   title = 'a\n\nb'"},
	"client A:\n\tSELECT 1\n\t\tFROM t\n\t\t;\n\t-- c\n\tCOMMIT":                 {"SELECT 1\n\t\tFROM t", "COMMIT"},
	"client A:\n  select\n    a\n  from\n    t\n  where b;\n  try":               {"select\n    a\n  from\n    t\n  where b"},
	"client A: /* a; # it's */ SELECT 1; n = /*a='b',c*/select 2":                {"/* a; # it's */ SELECT 1", "/*a='b',c*/select 2"},
	"client A: /*a='b'*/ BEGIN; at 1s /* a */ /* b */ COMMIT":                    {"/*a='b'*/ BEGIN", "/* a */ /* b */ COMMIT"},
	"client A:\n  /* load\nCoupon */ select\n    1;\n  /* c */\n  COMMIT":        {"/* load\nCoupon */ select\n    1", "/* c */\n  COMMIT"},
	"client A: SELECT\n 1; SELECT 2":                                             {"SELECT\n 1", "SELECT 2"},
	"client A: SELECT 1\n FROM t; SELECT 2":                                      {"SELECT 1\n FROM t", "SELECT 2"},
	"client A: at 1s n = SELECT 1; if n = 'a; b' SELECT $n or-continue":          {"SELECT 1", "SELECT $n"},
	"client A：BEGIN；n＝SELECT\u00a01；COMMIT":                                      {"BEGIN", "SELECT\u00a01", "COMMIT"},
	`client A: work 1s "a; select"; SELECT 'work 1s "'`:                          {`SELECT 'work 1s "'`},
	"client A: RELEASE SAVEPOINT s; release; lock table t":                       {"RELEASE SAVEPOINT s", "lock table t"},
	"  client A: COMMIT;\n  check mutual-exclusion\n  client B: try":             {"COMMIT"},
	"client A: begin = try; set = SELECT 1; if set = 1 enter don't":              {"SELECT 1"},
	"client A: a, b = SELECT 1, 2; if a IS NOT NULL SELECT ';'":                  {"SELECT 1, 2", "SELECT ';'"},
	"client A:\n  a = try;\n  if a is null a,b = DELETE FROM t\n    RETURNING *": {"DELETE FROM t\n    RETURNING *"},
	"sql CREATE TABLE t (\ntitle TEXT,\n  check (1)\n);\nclient A: try":          {"CREATE TABLE t (\ntitle TEXT,\n  check (1)\n)"},
	"sql -- c\n  DO $$ a; b $$ when variant=default\nclient A: try":              {"DO $$ a; b $$"},
	"rule r <= 1:\n  SELECT a #> b\n  FROM t; -- c\nclient A: try":               {"SELECT a #> b\n  FROM t"},
}

func TestParse_pastedSQL(t *testing.T) {
	for text, want := range pastedSQL {
		for _, lineEnd := range []string{"\n", "\r\n"} {
			s := mustParse(t, strings.ReplaceAll(withSQL+text, "\n", lineEnd))
			if got := statementsOf(s); !slices.Equal(got, want) {
				t.Errorf("%q: got %q, want %q", text, got, want)
			}
			checkKeepsSQL(t, s)
		}
	}
}

// checkKeepsSQL checks both ways in which lockstep writes a file.
func checkKeepsSQL(t *testing.T, s *Scenario) {
	t.Helper()
	checkFormat(t, s)
	saved, err := s.FormatVariant(&s.Variants[0])
	if err != nil {
		t.Fatalf("%q: %v", s.Source(), err)
	}
	for _, text := range []string{string(Format(s)), string(saved)} {
		if got, want := statementsOf(mustParse(t, text)), statementsOf(s); !slices.Equal(got, want) {
			t.Fatalf("%q is written as %q", s.Source(), text)
		}
	}
}

func TestFormat_randomSQL(t *testing.T) {
	sweep.Wide(t)
	pieces := []string{
		"SELECT", " select ", "; COMMIT", "; /* c */\n  COMMIT", "; n = SELECT", "; work 1s", ";\n    BEGIN", ";\n  SELECT", ";", " x", " 1", "(", ")", "(\n)",
		"'a;b'", "'\n'", " -- c", " # c", "--1", " #>", "/* ; */", " or-continue", "，", "\n", "\n ", "\n  ", "\n\t", "\n      ", "\n      y", "\nFROM",
	}
	random, valid := rand.New(rand.NewPCG(1, 2)), 0
	for range 5000 {
		text := []string{"client A: SELECT", "client A:\n  SELECT", "client A: try\nsql SELECT", "client A: try\n rule r = 1: SELECT"}[random.IntN(4)]
		for range random.IntN(9) {
			text += pieces[random.IntN(len(pieces))]
		}
		if s, err := Parse("x.scn", []byte(withSQL+text)); err == nil {
			valid++
			checkKeepsSQL(t, s)
		}
	}
	if valid < 1000 {
		t.Errorf("only %d files are valid", valid)
	}
}

func TestParse_mistakesInSQL(t *testing.T) {
	for text, want := range map[string]string{
		"client A: SELECT 'a\nclient B: try":                    "2:18: this quote or comment is not closed",
		"client A: SELECT (1;\n  COMMIT":                        "2:18: this bracket is not closed",
		"client A: SELECT 1)":                                   "2:19: this bracket closes nothing",
		`client A: SELECT 'it\'s'`:                              "2:18: write a quote within quotes twice",
		"client A: SELECT " + strings.Repeat("(", 33):           "2:50: more than 32 brackets",
		"client A: SELECT 1" + strings.Repeat("+1", 10_000):     "2:11: the statement is longer than 20,000 bytes",
		"client A: SELECT 1\n   + $n":                           `3:6: unknown parameter "n", and no earlier step sets it`,
		"client A: " + strings.Repeat("BEGIN;", 100_000):        "2:1: more than 50 statements",
		"client A: SELECT $1":                                   "2:18: write a value, a $variable or a $parameter in place of $1",
		"client A: n = SELECT 1; UPDATE t SET m = m - :n":       "2:46: write $n in place of :n",
		"client A: n = SELECT 1; SELECT ARRAY[:n]":              "2:38: write $n in place of :n",
		"param id=7\nclient A: SELECT 1 WHERE id=:id::int":      "3:29: write $id in place of :id",
		"client A: SELECT 1\n  LIMIT :most\nparam most=1":       "3:9: write a value in place of :most, or $most for",
		"client A: SELECT 1 WHERE id = %(id_1)s":                "2:31: write a value in place of %(id_1)s, or $id_1 for",
		"client A: n = SELECT 1; SELECT (%(n)s::int)":           "2:33: write $n in place of %(n)s",
		"client A: SELECT 1 LIMIT %s":                           "2:26: write a value, a $variable or a $parameter in place of %s",
		"client A: /* c */ acquire":                             "2:11: only a plain /* comment */ can begin a step",
		"client A: /* c */ n = SELECT 1":                        "2:11: only a plain /* comment */ can begin a step",
		"client A: /*!80000 DO */ SELECT 1":                     "2:11: only a plain /* comment */ can begin a step",
		"client A: /* c SELECT 1":                               "2:11: this quote or comment is not closed",
		"client A: SELECT $i":                                   "2:18: $i is the number of a group's member",
		"client A: n = BEGIN":                                   "2:15: BEGIN has no result",
		"client A: a, b, a = SELECT 1, 2, 3":                    `2:17: "a" is named twice`,
		"client A: a, b = UPDATE t SET s = 'x RETURNING y'":     "2:14: UPDATE without RETURNING has only one result",
		"client A: a, b = COMMIT":                               "2:18: COMMIT has no result",
		"client A: a, $b = SELECT 1, 2":                         "2:14: a variable is set without its $",
		"client A: a, ttl = SELECT 1, 2":                        `2:14: "ttl" is a parameter`,
		"client A: COMMIT or-stop":                              `2:18: unknown word after a statement "or-stop"`,
		"client A:\n  BEGIN\n  acquire;\n  COMMIT":              `4:1: if this is a new step`,
		"client A: aquire; COMMIT":                              `2:11: unknown verb "aquire": did you mean "acquire"?`,
		"client A: lock order":                                  `2:11: unknown verb "lock": write "acquire"`,
		"client A: commit\nexpect A.commit = ok":                "3:10: write the verb of an SQL step in capitals",
		"client A: n = SELECT 1; if n > 'a' stop":               `2:32: ">" is for numbers`,
		"client A: try\nsql BEGIN":                              `3:5: an "sql" line only creates and fills tables`,
		"client A: try\nsql DROP TABLE a; DROP TABLE b":         `3:19: unexpected "DROP": each statement needs an "sql" line`,
		"client A: try\nrule":                                   "3:5: expected a rule such as",
		"client A: try\nrule r <= 1":                            "3:6: expected a rule such as",
		"client A: try\nrule r = 1: SELECT 1 FROM t FOR UPDATE": "3:13: the query of a rule is a SELECT that takes no lock",
		"client A: try\nrule fifo = 1: SELECT 1":                `3:6: "fifo" is a built-in invariant`,
		"variant v expect violation paid\nclient A: try":        `2:28: unknown invariant "paid"`,
		"variant v store=mysql\nclient A: BEGIN; acquire":       `3:18: "acquire" would use another session of mysql than your SQL does`,
	} {
		if got := mistakes(t, withSQL+text); len(got) != 1 || !strings.HasPrefix(got[0], want) {
			t.Errorf("%.80q: got %q, want %s", text, got, want)
		}
	}
}

func TestParse_signsThatAreNoPlaceholders(t *testing.T) {
	for _, statement := range []string{
		"SELECT 1::n", "SELECT a[1:n], a[:n], a[$n :n], a[(1):n], a[b[1]:n], a[m:n]", `SELECT ':n', ":n" /* :n */`,
		"SET @a:=n, @b :=n", "SELECT JSON_OBJECT('a':n, k :n)", "CREATE PROCEDURE p() n:LOOP LEAVE n", "SELECT 1 -- :n",
		"SELECT n %s, (n)%s, 7%(n)s, $n %s, n LIKE '%s'",
	} {
		mustParse(t, withSQL+"client A: n = SELECT 1; "+statement)
	}
}

func TestParse_ruleAsInvariant(t *testing.T) {
	mustParse(t, withSQL+"check paid\nvariant v expect violation paid\nclient sql: try\nexpect violation[paid].at = 1s\nrule paid < 1: SELECT 1")
}

func TestDoubts_memberInQuotes(t *testing.T) {
	for client, want := range map[string]int{"A[2]: SELECT 'RF$i'": 1, "A[2]: SELECT $i, '$id'": 0, "A: SELECT '$i'": 0} {
		sc, err := Parse("x.scn", []byte("store mysql\nclient "+client))
		if err != nil {
			t.Fatal(err)
		}
		if len(sc.Doubts()) != want {
			t.Errorf("%s: got %v, want %d", client, sc.Doubts(), want)
		}
	}
}

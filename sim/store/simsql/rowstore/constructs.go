package rowstore

import (
	"cmp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// construct is common SQL that the model lacks.
type construct struct {
	words   string // tokens, with spaces between them
	name    string // empty if the words are the name
	instead string
}

// constructs lets a refusal name what it is about. The first match counts.
var constructs = []construct{
	{"FOR SHARE", "", forUpdate},
	{"FOR KEY SHARE", "", forUpdate},
	{"FOR NO KEY UPDATE", "", "write FOR UPDATE"},
	{"FOR UPDATE OF", "", "write FOR UPDATE alone"},
	{"LOCK IN SHARE MODE", "", forUpdate},
	{"SKIP LOCKED", "", "name one row, and write FOR UPDATE NOWAIT"},

	{"JOIN", "", oneTable},
	{"INNER JOIN", "", oneTable},
	{"CROSS JOIN", "", oneTable},
	{"LEFT JOIN", "", oneTable},
	{"LEFT OUTER JOIN", "", oneTable},
	{"RIGHT JOIN", "", oneTable},
	{"RIGHT OUTER JOIN", "", oneTable},
	{"UNION", "", oneTable},
	{"( SELECT", "a subquery", readFirst},
	{"FORCE INDEX", "", leaveOut},
	{"USE INDEX", "", leaveOut},

	{". *", "a table's name before *, as in t.*", "name the columns"},
	{"SELECT * ,", "* beside other columns", "name the columns"},
	{", *", "* beside other columns", "name the columns"},
	{"SELECT DISTINCT", "", "leave DISTINCT out, or write count(DISTINCT …)"},
	{"GROUP BY", "", "choose one group in the WHERE; count(*) - count(DISTINCT …) counts duplicates"},
	{"OFFSET", "", skipRows},
	{"FETCH FIRST", "", "write LIMIT"},
	{"NULLS FIRST", "", leaveOut},
	{"NULLS LAST", "", leaveOut},
	{"OVER (", "a window function", readFirst},

	{"NOT BETWEEN", "", "write < and >, with OR"},
	{"BETWEEN", "", "write >= and <=, with AND"},
	{"NOT LIKE", "", "list the texts with NOT IN"},
	{"LIKE", "", "list the texts with IN"},
	{"IS TRUE", "", "write = TRUE"},
	{"IS FALSE", "", "write = FALSE"},
	{"IS DISTINCT FROM", "", "write <>, and test IS NULL beside it"},
	{"IS NOT DISTINCT FROM", "", "write =, and test IS NULL beside it"},
	{"CASE", "", twoSteps},
	{"::", "a cast with ::", "leave it out, and write a number without quotes"},

	{"RETURNING", "", `read the value with a SELECT in the same transaction; "n = UPDATE …" keeps the number of changed rows`},
	{"INSERT IGNORE", "", "write INSERT … or-continue"},
	{"ON CONFLICT", "", upsert},
	{"ON DUPLICATE KEY UPDATE", "", upsert},
	{"DEFAULT VALUES", "", "name a column, and write VALUES (DEFAULT)"},

	{"SAVEPOINT", "", noSavepoint},
	{"RELEASE SAVEPOINT", "", noSavepoint},
	{"ROLLBACK TO", "", noSavepoint},
	{"ISOLATION LEVEL SERIALIZABLE", "", otherLevel},
	{"ISOLATION LEVEL READ UNCOMMITTED", "", otherLevel},
	{"READ ONLY", "", leaveOut},
	{"READ WRITE", "", leaveOut},
	{"WITH CONSISTENT SNAPSHOT", "", "write BEGIN, and then a SELECT"},

	{"FOREIGN KEY", "a foreign key", dropReferences},
	{"REFERENCES", "a foreign key", dropReferences},
	{"CHECK (", "CHECK", `drop it, and write its condition into the WHERE of each UPDATE, or as a "rule" line`},
	{"[ ]", "an array", "make the column a VARCHAR(64), or leave it out"},
	{"INDEX IF NOT EXISTS", "CREATE INDEX IF NOT EXISTS", "leave out IF NOT EXISTS"},
	{"INDEX CONCURRENTLY", "CREATE INDEX CONCURRENTLY", "leave out CONCURRENTLY"},
	{"CREATE TYPE", "", "leave it out, and make its columns a VARCHAR(64)"},
	{"CREATE EXTENSION", "", leaveOut},
	{"CREATE SEQUENCE", "", "leave it out, and make its column a SERIAL"},
	{"CREATE VIEW", "", "query the view's table"},
	{"CREATE TRIGGER", "", "write the trigger's statements as steps"},
}

const dropReferences = "drop each REFERENCES clause, with its FOREIGN KEY if it has one"

// refuseConstruct refuses the statement if the next token is part of one of the [constructs].
func (p *parser) refuseConstruct() {
	for _, c := range constructs {
		for start := max(p.next-strings.Count(c.words, " "), 0); start <= p.next; start++ {
			if c.begins(p.list[start:]) {
				c.refuse(p.list[start].At)
			}
		}
	}
}

func (c construct) begins(tokens []sqltext.Token) bool {
	words := strings.Fields(c.words)
	return slices.EqualFunc(tokens[:min(len(words), len(tokens))], words, sqltext.Token.Is)
}

func (c construct) refuse(at int) { unsupported(at, c.instead, "%s", cmp.Or(c.name, c.words)) }

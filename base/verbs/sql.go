package verbs

import (
	"regexp"
	"strings"
)

// The first words of a scenario's own SQL statements. The only argument of such a step is the whole statement.
var (
	Select   = statement("SELECT", "", Answers)
	Commit   = statement("COMMIT", "", 0)
	Rollback = statement("ROLLBACK", "", 0)

	_ = []*Verb{
		statement("INSERT", "", Answers), statement("UPDATE", "", Answers),
		statement("DELETE", "", Answers), statement("REPLACE", "", Answers), statement("MERGE", "", Answers),
		statement("WITH", "", Answers), statement("CALL", "", Answers), statement("SHOW", "", Answers),
		statement("BEGIN", "", 0), statement("START", "TRANSACTION", 0), statement("SET", "", 0),
		statement("SAVEPOINT", "", 0), statement("RELEASE", "SAVEPOINT", 0),
		statement("LOCK", "TABLE", 0), statement("UNLOCK", "TABLE", 0),
		statement("CREATE", "", 0), statement("ALTER", "", 0), statement("DROP", "", 0), statement("TRUNCATE", "", 0),
	}
)

// The operators of the conditions that test a variable for NULL. They have no right side.
const (
	IsNull    = "IS NULL"
	IsNotNull = "IS NOT NULL"
)

// TestsNull reports whether the operator of a condition is [IsNull] or [IsNotNull].
func TestsNull(op string) bool { return op == IsNull || op == IsNotNull }

func statement(word, second string, traits Trait) *Verb {
	return add(Verb{
		Name: word, Second: second, Traits: SQL | traits, Flags: []string{"or-continue"},
	})
}

// OfSQL returns the verb of the statement that begins with two words in any case, or [Unknown]. Other verbs win.
func OfSQL(first, second string) *Verb {
	v := Of(strings.ToUpper(first))
	if !v.Has(SQL) || !strings.HasPrefix(strings.ToUpper(second), v.Second) || Of(first) != v && Of(first) != Unknown {
		return Unknown
	}
	return v
}

// UnlockingSQL matches a statement that releases an advisory or named lock, or MySQL's table locks.
var UnlockingSQL = regexp.MustCompile(`(?i)\b(PG_ADVISORY_UNLOCK\w*|RELEASE_LOCK|RELEASE_ALL_LOCKS)\s*\(|^UNLOCK\b`)

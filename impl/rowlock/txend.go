package rowlock

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlscan"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

var (
	errWouldEnd = errors.New("this SQL would end the transaction; run it outside")
	errNotLast  = errors.New("one of these statements may end the transaction before the next; send them one at a time")
	errReading  = errors.New("a statement cannot run inside Each; collect the rows, and send it afterwards")
	errCleared  = errors.New("ROW_COUNT() and the warnings of the previous statement are gone, because the transaction " +
		"was checked after it; use the count that Exec returns, or read them inside the procedure")
)

// These patterns match one of the results of [statements].
var (
	// ordinary lists the beginnings for [isOrdinary].
	ordinary = regexp.MustCompile(`^(\( )*(SELECT |INSERT |UPDATE |DELETE |REPLACE |WITH |SHOW |LOAD DATA |` +
		`(CREATE|DROP) TEMPORARY TABLE |SAVEPOINT |RELEASE |ROLLBACK (WORK |TRANSACTION )?TO )`)
	parentheses = regexp.MustCompile(`\([^()]*\)`)
	// harmlessAssignment sets a user variable of MySQL, or a session variable that has no effect on a transaction.
	harmlessAssignment = regexp.MustCompile(`^(@ [^@]|(@ @ )?((SESSION|LOCAL) (\. )?)?(FOREIGN_KEY_CHECKS|UNIQUE_CHECKS|` +
		`SQL_SAFE_UPDATES|TIME_ZONE|GROUP_CONCAT_MAX_LEN|(INNODB_)?LOCK_WAIT_TIMEOUT|MAX_(EXECUTION|STATEMENT)_TIME) (: )?=)`)
	// diagnostics matches MySQL's questions about the previous statement.
	diagnostics = regexp.MustCompile(`\bROW_COUNT \( \)|@ @ (SESSION \. )?(WARNING|ERROR)_COUNT |` +
		`^SHOW (WARNINGS|ERRORS|COUNT) |^GET (CURRENT )?DIAGNOSTICS `)

	// Only these end a transaction on PostgreSQL and SQLite, where no procedure or trigger can commit.
	explicitEnd = regexp.MustCompile(`^(COMMIT|END|ABORT|ROLLBACK|PREPARE TRANSACTION) `)
	// The END after one of these closes the body of a routine or trigger.
	opensBody = map[dialect.Kind]*regexp.Regexp{
		dialect.KindPostgres: regexp.MustCompile(`^CREATE (OR REPLACE )?(FUNCTION|PROCEDURE) .* BEGIN ATOMIC `),
		dialect.KindSQLite:   regexp.MustCompile(`^CREATE (TEMP |TEMPORARY )?TRIGGER `),
	}

	// mysqlEnd need not be complete: it spares the caller a commit that could only be reported afterwards.
	mysqlEnd = regexp.MustCompile(`^(BEGIN (WORK )?$|(COMMIT|ROLLBACK|START|LOCK|ALTER|CREATE|DROP|RENAME|TRUNCATE|` +
		`GRANT|REVOKE|FLUSH|CHECK|OPTIMIZE|REPAIR|ANALYZE (\w+ )?TABLES?|SET (PASSWORD|DEFAULT ROLE)|CACHE INDEX|LOAD (INDEX|DATA)|` +
		`INSTALL|UNINSTALL|STOP|CHANGE|RESET) )`)
	mysqlHarmless = regexp.MustCompile(`^((CREATE (OR REPLACE )?|DROP )TEMPORARY|DROP PREPARE) `)
	// mariadbPrefix matches what comes before a statement within another one.
	mariadbPrefix = regexp.MustCompile(`^(BEGIN NOT ATOMIC |SET STATEMENT .*? FOR |(IF|ELSEIF) .*? THEN |ELSE )+`)
)

// screen returns an error for SQL that must not run in a transaction, whatever the server's settings are.
// It reports whether the SQL may end the transaction all the same.
func screen(kind dialect.Kind, sql string) (mayEnd bool, err error) {
	for _, tokens := range sqlscan.Readings(string(kind), sql) {
		all := statements(tokens)
		first := slices.IndexFunc(all, func(s string) bool { return !isOrdinary(s) && !setsHarmlessly(s) })
		switch {
		case first < 0:
		case kind != dialect.KindMySQL:
			if endsExplicitly(kind, all) {
				return false, errWouldEnd
			}
		case slices.ContainsFunc(all, endsOnMySQL):
			return false, errWouldEnd
		case first < len(all)-1 && !closesBlock(all[len(all)-1]):
			return false, errNotLast
		default:
			mayEnd = true
		}
	}
	return mayEnd, nil
}

// statements splits tokens at the semicolons. Each token is in upper case and followed by a space,
// and a literal or quoted name is reduced to one quote.
func statements(tokens []sqlscan.Token) (all []string) {
	var b strings.Builder
	for i, t := range tokens {
		switch {
		case t.Text == ";":
		case strings.ContainsAny(t.Text[:1], "'\"`[$"):
			b.WriteString("' ")
		default:
			b.WriteString(t.Text)
			b.WriteByte(' ')
		}
		if b.Len() > 0 && (t.Text == ";" || i == len(tokens)-1) {
			all = append(all, strings.ToUpper(b.String()))
			b.Reset()
		}
	}
	return all
}

// isOrdinary reports whether statement cannot end a transaction, except by an error. LOAD DATA commits
// only on NDB tables, and as a bulk load of MySQL 9, even one that fails.
func isOrdinary(statement string) bool {
	bulk := strings.HasPrefix(statement, "LOAD DATA ") && strings.Contains(statement, " ALGORITHM = BULK ")
	return ordinary.MatchString(statement) && !bulk
}

// setsHarmlessly reports whether statement is a SET of nothing but harmless assignments.
func setsHarmlessly(statement string) bool {
	list, isSet := strings.CutPrefix(statement, "SET ")
	if !isSet {
		return false
	}
	for parentheses.MatchString(list) {
		list = parentheses.ReplaceAllString(list, "")
	}
	for assignment := range strings.SplitSeq(list, ", ") {
		if !harmlessAssignment.MatchString(assignment) {
			return false
		}
	}
	return true
}

// asksAboutPrevious reports whether MySQL's answer to sql describes the statement before it.
func asksAboutPrevious(sql string) bool {
	all := statements(sqlscan.Readings(string(dialect.KindMySQL), sql)[0])
	return len(all) > 0 && diagnostics.MatchString(all[0])
}

func endsExplicitly(kind dialect.Kind, statements []string) bool {
	inBody := false
	for _, s := range statements {
		switch {
		case inBody && s == "END ":
			inBody = false
		case opensBody[kind].MatchString(s):
			inBody = !strings.HasSuffix(s, " ATOMIC END ")
		case explicitEnd.MatchString(s) && !isOrdinary(s):
			return true
		}
	}
	return false
}

func endsOnMySQL(statement string) bool {
	s := mariadbPrefix.ReplaceAllString(statement, "")
	return mysqlEnd.MatchString(s) && !mysqlHarmless.MatchString(s) && !isOrdinary(s)
}

// closesBlock reports whether statement is the last part of a compound statement of MariaDB,
// which is one statement despite its semicolons.
func closesBlock(statement string) bool {
	return strings.HasPrefix(statement, "END ") || strings.HasPrefix(statement, "UNTIL ")
}

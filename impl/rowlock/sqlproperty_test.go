package rowlock_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// syntax writes literals, names and comments for a server with certain settings.
type syntax struct {
	kind      dialect.Kind
	setting   string // in the DSN
	backslash bool   // escapes the next character in '…'
	ansi      bool   // "…" is a name
}

var syntaxes = []syntax{
	{dialect.KindSQLite, "", false, true},
	{dialect.KindPostgres, "standard_conforming_strings=on", false, true},
	{dialect.KindPostgres, "standard_conforming_strings=off", true, true},
	{dialect.KindMySQL, "sql_mode=DEFAULT", true, false},
	{dialect.KindMySQL, "sql_mode=ANSI_QUOTES", true, true},
	{dialect.KindMySQL, "sql_mode=NO_BACKSLASH_ESCAPES", false, false},
}

// eachSyntax checks a property under each setting of the world's server.
func (w *world) eachSyntax(t *testing.T, more string, property func(*rapid.T, *world, syntax)) {
	for _, s := range syntaxes {
		if s.kind != w.Kind() {
			continue
		}
		t.Run(s.setting, func(t *testing.T) {
			w := w
			if s.kind == dialect.KindMySQL {
				w = w.with(t, s.setting+more)
			} else if s.setting != "" {
				w = w.with(t, s.setting)
			}
			rapid.Check(t, func(t *rapid.T) { property(t, w, s) })
		})
	}
}

// tricky draws a text of the pieces that mean something to a scanner.
func tricky(t *rapid.T) string {
	pieces := rapid.SampledFrom([]string{
		"?", "{lock}", "{now}", "; COMMIT; ", "'", `"`, "`", `\`, "[", "]", "$1", "$$", "$a$",
		"--", "-- ", "#", "/*", "*/", "/*!", "\n", "\r", "E", "锁", " ",
	})
	return strings.Join(rapid.SliceOfN(pieces, 0, 6).Draw(t, "pieces"), "")
}

func enclose(quote, text string) string {
	return quote + strings.ReplaceAll(text, quote, quote+quote) + quote
}

func escape(quote, text string) string {
	return quote + strings.NewReplacer(`\`, `\\`, quote, `\`+quote).Replace(text) + quote
}

// literal draws one of the ways to write value.
func (s syntax) literal(t *rapid.T, value string) string {
	quotes := []string{"'"}
	if !s.ansi {
		quotes = append(quotes, `"`)
	}
	var forms []string
	for _, q := range quotes {
		if s.backslash {
			forms = append(forms, escape(q, value), enclose(q, strings.ReplaceAll(value, `\`, `\\`)))
		} else {
			forms = append(forms, enclose(q, value))
		}
	}
	if s.kind == dialect.KindPostgres {
		forms = append(forms, "E"+escape("'", value), "e''\n"+escape("'", value), "$锁_1$"+value+"$锁_1$")
		if !strings.Contains(value+"$", "$$") {
			forms = append(forms, "$$"+value+"$$")
		}
	}
	return rapid.SampledFrom(forms).Draw(t, "literal")
}

// name draws a quoted name.
func (s syntax) name(t *rapid.T) string {
	name := "a" + tricky(t) + "z"
	var forms []string
	if s.ansi {
		forms = append(forms, enclose(`"`, name))
	}
	if s.kind != dialect.KindPostgres {
		forms = append(forms, enclose("`", name))
	}
	if s.kind == dialect.KindSQLite {
		forms = append(forms, "["+strings.ReplaceAll(name, "]", "")+"]")
	}
	return rapid.SampledFrom(forms).Draw(t, "name")
}

// gap draws a space or a comment.
func (s syntax) gap(t *rapid.T) string {
	text := tricky(t)
	line, block := strings.NewReplacer("\n", "", "\r", "").Replace(text), " "+strings.ReplaceAll(text, "*", "")+" "
	forms := []string{" ", "-- " + line + "\n", "/*" + block + "*/"}
	switch s.kind {
	case dialect.KindPostgres:
		forms = append(forms, "--"+line+"\r", "/* /*"+block+"*/"+block+"*/")
	case dialect.KindMySQL:
		forms = append(forms, "#"+line+"\r"+line+"\n", "/* /*"+block+"*/", "/*!40000 */", "/*!99999 */")
	default:
		forms = append(forms, "--"+line+"\r"+line+"\n", "/* /*"+block+"*/")
	}
	return rapid.SampledFrom(forms).Draw(t, "gap")
}

// mayRefuse reports whether the meaning of text can depend on the server's settings.
func (s syntax) mayRefuse(text string) bool {
	return s.kind != dialect.KindSQLite && (strings.Contains(text, `\'`) || strings.Contains(text, `\"`))
}

// storesLiterals compares what the server stores with what the caller has written.
func storesLiterals(t *testing.T, w *world) {
	table := w.table("texts")
	create := "CREATE TABLE " + table + " (a TEXT, b TEXT, c TEXT, ms BIGINT)"
	if w.Kind() == dialect.KindMySQL {
		create += " CHARSET utf8mb4"
	}
	w.Exec(t, create)
	// The driver's own interpolation would scan the text too.
	w.eachSyntax(t, "&interpolateParams=false", func(t *rapid.T, w *world, s syntax) {
		want := []string{tricky(t), "argument", tricky(t)}
		text := s.gap(t) + "INSERT INTO " + table + " SELECT " + s.literal(t, want[0]) + " AS " + s.name(t) + "," +
			s.gap(t) + "?," + s.gap(t) + s.literal(t, want[2]) + "," + s.gap(t) + "{now}" + s.gap(t)
		got := make([]string, len(want))
		err := w.rows.InTx(t.Context(), rowlock.NoWait(), func(ctx context.Context, tx *rowlock.Tx) error {
			if _, err := tx.Exec(ctx, text, want[1]); err != nil {
				return err
			}
			if err := tx.One(ctx, "SELECT a, b, c FROM "+table, nil, &got[0], &got[1], &got[2]); err != nil {
				t.Fatal(err)
			}
			return errWork
		})
		switch stored := errors.Is(err, errWork); {
		case stored && !slices.Equal(got, want):
			t.Fatalf("%q stored %q, want %q", text, got, want)
		case !stored && !s.mayRefuse(text):
			t.Fatalf("%q: %v", text, err)
		}
	})
}

// findsEveryCommit sends a text with a COMMIT, which may be code or not, and asks the server whether it ran.
func findsEveryCommit(t *testing.T, w *world) {
	table := w.numbers(t, 1)
	w.eachSyntax(t, "&multiStatements=true", func(t *rapid.T, w *world, s syntax) {
		commits := rapid.Bool().Draw(t, "commits")
		text := s.gap(t) + "SELECT " + s.literal(t, tricky(t)) + " AS " + s.name(t) + s.gap(t) + ";"
		if commits {
			text += s.gap(t) + "COMMIT" + s.gap(t) + ";"
		}
		text += "SELECT " + s.literal(t, tricky(t)) + s.gap(t)
		var refusal error
		err := w.rows.InTx(t.Context(), rowlock.NoWait(), func(ctx context.Context, tx *rowlock.Tx) error {
			if _, err := tx.Exec(ctx, "UPDATE "+table+" SET value = 1"); err != nil {
				return err
			}
			_, refusal = tx.Exec(ctx, text)
			return errWork
		})
		var value int
		if !errors.Is(err, errWork) || w.rows.One(t.Context(), "SELECT value FROM "+table, nil, &value) != nil || value != 0 {
			t.Fatalf("%q: InTx = %v, and committed %d", text, err, value)
		}
		if commits && !errors.Is(refusal, lock.ErrInvalid) || !commits && refusal != nil && !s.mayRefuse(text) {
			t.Fatalf("%q: %v", text, refusal)
		}
	})
}

package script

import "slices"

// Entry is one row of a table of the language. The parser, its suggestions and
// the generated reference all read the same rows.
type Entry struct {
	Name    string // the word itself or, for patterns, the pattern
	Args    string // what is written after it
	Summary string // one sentence without a full stop
	Example string // what a line may look like; it is checked by a test
}

// column returns one field of each row.
func column[Row, Field any](rows []Row, field func(Row) Field) []Field {
	out := make([]Field, len(rows))
	for i, r := range rows {
		out[i] = field(r)
	}
	return out
}

func names(rows []Entry) []string { return column(rows, func(e Entry) string { return e.Name }) }

func texts(list []Word) []string { return column(list, func(w Word) string { return w.Text }) }

func hasWord(list []Word, text string) bool {
	return slices.ContainsFunc(list, func(w Word) bool { return w.Text == text })
}

package lookup

import (
	"cmp"
	_ "embed"
	"strings"
	"unicode/utf8"
)

//go:embed traditional.txt
var traditional string

// readSimplified returns the simplified character for each traditional one.
func readSimplified() map[string]string {
	simplified := map[string]string{}
	for _, row := range rows(traditional) {
		for pair := range strings.FieldsSeq(row) {
			_, size := utf8.DecodeRuneInString(pair)
			simplified[pair[:size]] = pair[size:]
		}
	}
	return simplified
}

// simplify replaces traditional Chinese characters, since all texts use the simplified ones.
func (x *Index) simplify(query string) string {
	var b strings.Builder
	for _, r := range query {
		b.WriteString(cmp.Or(x.Simplified[string(r)], string(r)))
	}
	return b.String()
}

package trace

import (
	"regexp"
	"strings"
)

// column matches the first value in the text of a row, with the comma that follows it.
var column = regexp.MustCompile(`^((?:'[^']*')+|[^',;…]+)(, |$)`)

// Columns returns the values in the answer to a scenario's own query, if that is one row. Of an answer that is cut
// short, it returns the values that are whole.
func Columns(answer string) (values []string) {
	for rest := answer; rest != "" && answer != NoRow; {
		m := column.FindStringSubmatch(rest)
		if m == nil {
			if strings.HasSuffix(rest, "…") && !endsRow.MatchString(rest) {
				break
			}
			return nil
		}
		values, rest = append(values, m[1]), rest[len(m[0]):]
	}
	return values
}

// endsRow matches a text whose first value is the last of a row that others follow.
var endsRow = regexp.MustCompile(`^((?:'[^']*')+|[^',;]+);`)

// NoRow is the text of an empty answer.
const NoRow = "no row"

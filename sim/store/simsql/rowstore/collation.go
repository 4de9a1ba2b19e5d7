package rowstore

import (
	"database/sql/driver"
	"strings"
)

// admitText refuses a text that MySQL may consider equal to a different one. Its usual collations ignore case and
// accents, and some ignore spaces at the end. All texts that pass can be compared byte by byte.
func (db *DB) admitText(at int, s string) {
	if !db.innodb() {
		return
	}
	for _, r := range s {
		isHan := '\u4e00' <= r && r <= '\u9fa5'
		if r == '\\' || (r < ' ' || r > '~') && !isHan {
			unsupported(at, "use printable ASCII without a backslash, or Chinese ideographs", "a text with the character %q on MySQL", r)
		}
	}
	folded := strings.ToLower(strings.TrimRight(s, " "))
	if known, seen := db.spellings[folded]; seen && known != s {
		unsupported(at, "spell them alike", "both '%s' and '%s', which are equal in some collations", known, s)
	}
	db.spellings[folded] = s
}

// orderIsKnown reports whether two values have the same order in all usual collations. That holds
// for texts that first differ in digits or in letters of one case.
func orderIsKnown(a, b driver.Value) bool {
	x, _ := a.(string)
	y, _ := b.(string)
	for x != "" && y != "" && x[0] == y[0] {
		x, y = x[1:], y[1:]
	}
	differing := x[:min(1, len(x))] + y[:min(1, len(y))]
	return strings.Trim(differing, "0123456789abcdefghijklmnopqrstuvwxyz") == "" ||
		strings.Trim(differing, "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ") == ""
}

// order compares two values for a statement that depends on their order.
func (r *running) order(a, b driver.Value) int {
	if !orderIsKnown(a, b) {
		r.doubt("use texts that differ in digits or in letters of one case", "the order of '%v' and '%v' depends on the server's collation", a, b)
	}
	return compare(a, b)
}

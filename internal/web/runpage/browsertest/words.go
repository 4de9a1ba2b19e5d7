package browsertest

import (
	"go/token"
	"regexp"
	"testing"
)

var usedWord = regexp.MustCompile(`(?:\bwords\.|data-(?:word|name)=")(\w+)`)

// CheckWords fails the test unless the code of a page uses exactly the texts that are declared.
// It ignores names that are no identifiers, because a script computes those.
func CheckWords[Text any](t testing.TB, code string, declared map[string]Text) {
	t.Helper()
	used := map[string]bool{}
	for _, match := range usedWord.FindAllStringSubmatch(code, -1) {
		used[match[1]] = true
		if _, ok := declared[match[1]]; !ok {
			t.Errorf("the text %q is missing", match[1])
		}
	}
	for name := range declared {
		if !used[name] && token.IsIdentifier(name) {
			t.Errorf("the text %q is not used", name)
		}
	}
}

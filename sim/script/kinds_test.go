package script

import (
	"fmt"
	"strings"
	"testing"
)

func TestUnknownKind_neverSuggestsBrokenLock(t *testing.T) {
	for typed, want := range map[string]string{
		"mysq":              `did you mean "mysql"?`,
		"onredis":           `did you mean "redis/plain"?`,
		"plain/onetcd":      `did you mean "etcd/plain"?`,
		"inrow":             `did you mean "rowlock/plain"?`,
		"zklock":            `did you mean "zookeeper"?`,
		"onw":               `did you mean "own"?`,
		"redlock":           `did you mean "redis/redlock"?`,
		"redis/plian":       `did you mean "redis/plain"?`,
		"redis/multi-kep":   `check its spelling under "Kinds of lock" in docs/reference/scenario-language.md`,
		"mysql/expiry":      "check its spelling",
		"zookeeper/heard":   "check its spelling",
		"redis/plain-delet": "check its spelling",
	} {
		got := mistakes(t, "title T\nstore redis\nlock a\nclient A: try\nvariant v kind="+typed+"\n")
		if !strings.Contains(fmt.Sprint(got), want) {
			t.Errorf("%s: got %v, want %s", typed, got, want)
		}
	}
}

// Package textbook relates the kinds of lock that run impl/textbook to their source files,
// their mistakes and their production locks.
package textbook

import (
	"maps"
	"slices"
	"strings"
)

// folder holds the locks, and wrongFolder their copies and mistakes.
const (
	folder      = "impl/textbook/"
	wrongFolder = folder + "wrong/"
)

// packages maps each production kind to the package of its textbook lock.
var packages = map[string]string{
	"sqlite": "intable", "postgres": "intable", "rowlock": "inrow",
	"redis": "onredis", "zookeeper": "onzookeeper", "etcd": "onetcd", "consul": "onconsul",
}

// Kinds returns the names of the right textbook locks, sorted.
func Kinds() []string {
	var kinds []string
	for _, production := range slices.Sorted(maps.Keys(packages)) {
		kinds = append(kinds, production+"/textbook")
	}
	return kinds
}

// Production returns the kind that does the same with a production lock: redis for
// redis/textbook, and redis/plain-delete for redis/textbook-plain-delete. It returns "" for
// any other kind.
func Production(kind string) string {
	production, mistake, ok := parse(kind)
	if ok && mistake != "" {
		return production + "/" + mistake
	}
	return production
}

// File returns the source file of a kind as impl.Source takes it, or "" if the kind is no
// textbook lock. It does not check that a mistake exists.
func File(kind string) string {
	switch production, mistake, ok := parse(kind); {
	case !ok:
		return ""
	case mistake == "":
		return folder + packages[production] + "/lock.go"
	default:
		return wrongFolder + strings.ReplaceAll(mistake, "-", "_") + ".go"
	}
}

// parse splits a name of the form PRODUCTION/textbook or PRODUCTION/textbook-MISTAKE.
func parse(kind string) (production, mistake string, ok bool) {
	production, rest, ok := strings.Cut(kind, "/textbook")
	if mistake, wrong := strings.CutPrefix(rest, "-"); ok && packages[production] != "" && (wrong || rest == "") {
		return production, mistake, true
	}
	return "", "", false
}

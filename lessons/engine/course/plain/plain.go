// Package plain relates the kinds of lock that run impl/plain to their source files, their mistakes
// and their production locks.
package plain

import (
	"cmp"
	"maps"
	"slices"
	"sync"

	"github.com/lockstep-sim/lockstep/impl"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// Folder holds the plain locks, and VariantFolder the diffs that make their variants.
const (
	Folder        = impl.PlainFolder
	VariantFolder = impl.VariantFolder
)

// lock is a kind's package, and the kind that does the same with a production lock.
type lock struct{ name, production string }

// right lists the plain locks. [script.Kinds] has their mistakes.
var right = map[string]lock{
	"consul/plain":    {"onconsul", "consul"},
	"etcd/plain":      {"onetcd", "etcd"},
	"postgres/plain":  {"intable", "postgres"},
	"redis/plain":     {"onredis", "redis"},
	"rowlock/plain":   {"inrow", "rowlock"},
	"sqlite/plain":    {"intable", "sqlite"},
	"zookeeper/plain": {"onzookeeper", "zookeeper"},
}

// Kinds returns the kinds of the plain locks without their mistakes, sorted.
func Kinds() []string { return slices.Sorted(maps.Keys(right)) }

// Production returns the kind that does the same with a production lock, such as redis for
// redis/plain. It returns "" if kind is no plain lock.
func Production(kind string) string {
	return cmp.Or(right[kind].production, script.Kinds[kind].Production)
}

// File returns the source file of a kind as impl.Source takes it, or "" if kind is no plain lock.
// With renew, fencing or check-release off, a run executes a variant of that file.
func File(kind string) string {
	if l, ok := right[kind]; ok {
		return Folder + l.name + "/lock.go"
	}
	if diff := script.Kinds[kind].Diff; diff != "" {
		return VariantFolder + diff + "/lock.go"
	}
	return ""
}

// mistakes keeps the *catalog.Mistake of each wrong kind, since every run of a duel asks for it.
var mistakes sync.Map

// Mistake returns the lines in which a wrong kind differs from the file that its diff changes. It
// returns nil for any other kind. The caller must not modify the result.
func Mistake(kind string) *catalog.Mistake {
	diff := script.Kinds[kind].Diff
	if diff == "" {
		return nil
	}
	if known, ok := mistakes.Load(kind); ok {
		return known.(*catalog.Mistake)
	}
	v, err := impl.NewVariant(diff)
	if err != nil { // TestKinds_matchTheLanguage rules this out
		return nil
	}
	m := &catalog.Mistake{Right: v.Base, Wrong: v.File}
	for _, e := range v.Edits {
		m.Edits = append(m.Edits, catalog.Edit{Right: catalog.Lines(e.Old), Wrong: catalog.Lines(e.New)})
	}
	mistakes.Store(kind, m)
	return m
}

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
)

// Folder holds the plain locks, and VariantFolder the diffs that make their variants.
const (
	Folder        = impl.PlainFolder
	VariantFolder = impl.VariantFolder
)

// lock is a kind's package, and the kind that does the same with a production lock.
type lock struct{ name, production string }

// right lists the plain locks, and wrong their mistakes.
var right, wrong = map[string]lock{
	"consul/plain":    {"onconsul", "consul"},
	"etcd/plain":      {"onetcd", "etcd"},
	"postgres/plain":  {"intable", "postgres"},
	"redis/plain":     {"onredis", "redis"},
	"rowlock/plain":   {"inrow", "rowlock"},
	"sqlite/plain":    {"intable", "sqlite"},
	"zookeeper/plain": {"onzookeeper", "zookeeper"},
}, map[string]lock{
	"consul/plain/no-delay":            {"no-delay", "consul"},
	"etcd/plain/ignore-keepalive":      {"ignore-keepalive", "etcd/ignore-keepalive"},
	"etcd/plain/no-deadline":           {"no-deadline", "etcd/ignore-keepalive"},
	"redis/plain/clock-on-failure":     {"clock-on-failure", "redis/quitting-watchdog"},
	"redis/plain/count-from-reply":     {"count-from-reply", "redis/count-from-reply"},
	"redis/plain/del":                  {"redis2", "redis/plain-delete"},
	"redis/plain/del-in-time":          {"del-in-time", "redis/plain-delete"},
	"redis/plain/get-then-delete":      {"get-then-delete", "redis/get-then-delete"},
	"redis/plain/no-timer":             {"no-timer", "redis/quitting-watchdog"},
	"redis/plain/renew-without-owner":  {"renew-without-owner", "redis/renew-without-owner"},
	"redis/plain/setnx-defer":          {"setnx-defer", "redis/setnx-expire"},
	"redis/plain/setnx-expire":         {"redis1", "redis/setnx-expire"},
	"redis/plain/setnx-retry":          {"setnx-retry", "redis/setnx-expire"},
	"redis/plain/three-failures":       {"three-failures", "redis/quitting-watchdog"},
	"sqlite/plain/application-clock":   {"application-clock", "sqlite/application-clock"},
	"sqlite/plain/insert-only":         {"insert-only", "sqlite/insert-only"},
	"sqlite/plain/mixed-clocks":        {"mixed-clocks", "sqlite/application-clock"},
	"zookeeper/plain/abandoned-node":   {"abandoned-node", "zookeeper/abandoned-node"},
	"zookeeper/plain/gone-means-turn":  {"gone-means-turn", "zookeeper/predecessor-gone"},
	"zookeeper/plain/herd":             {"herd", "zookeeper/herd"},
	"zookeeper/plain/immortal-session": {"immortal-session", "zookeeper/immortal-session"},
	"zookeeper/plain/nothing-to-watch": {"nothing-to-watch", "zookeeper/predecessor-gone"},
	"zookeeper/plain/predecessor-gone": {"predecessor-gone", "zookeeper/predecessor-gone"},
	"zookeeper/plain/watch-gap":        {"watch-gap", "zookeeper/watch-gap"},
	"zookeeper/plain/watch-queue":      {"watch-queue", "zookeeper/herd"},
}

// Kinds returns the kinds of the plain locks without their mistakes, sorted.
func Kinds() []string { return slices.Sorted(maps.Keys(right)) }

// Production returns the kind that does the same with a production lock, such as redis for
// redis/plain. It returns "" if kind is no plain lock.
func Production(kind string) string {
	return cmp.Or(right[kind].production, wrong[kind].production)
}

// File returns the source file of a kind as impl.Source takes it, or "" if kind is no plain lock.
// With renew, fencing or check-release off, a run executes a variant of that file.
func File(kind string) string {
	if l, ok := right[kind]; ok {
		return Folder + l.name + "/lock.go"
	}
	if l, ok := wrong[kind]; ok {
		return VariantFolder + l.name + "/lock.go"
	}
	return ""
}

// mistakes keeps the *catalog.Mistake of each wrong kind, since every run of a duel asks for it.
var mistakes sync.Map

// Mistake returns the lines in which a wrong kind differs from the file that its diff changes. It
// returns nil for any other kind. The caller must not modify the result.
func Mistake(kind string) *catalog.Mistake {
	l, ok := wrong[kind]
	if !ok {
		return nil
	}
	if known, ok := mistakes.Load(kind); ok {
		return known.(*catalog.Mistake)
	}
	v, err := impl.NewVariant(l.name)
	if err != nil { // the tests of internal/dev/twins rule this out
		return nil
	}
	m := &catalog.Mistake{Right: v.Base, Wrong: v.File}
	for _, e := range v.Edits {
		m.Edits = append(m.Edits, catalog.Edit{Right: catalog.Lines(e.Old), Wrong: catalog.Lines(e.New)})
	}
	mistakes.Store(kind, m)
	return m
}

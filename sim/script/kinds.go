package script

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/suggest"
	"github.com/lockstep-sim/lockstep/sim/internal/testbed"
	"github.com/lockstep-sim/lockstep/sim/ownlock"
)

// Kind is a lock implementation that the parameter kind chooses.
type Kind struct {
	Summary string
	// Stores lists where the lock can live. It is empty for a lock without a store.
	Stores []string
	// Reference names the production lock that offers the same. A production lock names itself.
	Reference string
	// Diff is set only for a wrong plain lock. It names its file in impl/plain/internal, without ".diff".
	Diff string
	// Production is set with Diff. It names the kind that makes the same mistake in a production lock.
	Production string
}

// Kinds holds the lock implementations by name.
var Kinds = builtInKinds()

// imitates lists the kinds whose reference is not the lock named before the slash. A
// kind that maps to itself is a reference.
var imitates = map[string]string{
	"etcd/cas":                 "etcd/cas",
	"etcd/cas-timestamp":       "etcd/cas",
	"local-mutex":              "redis",
	"redis/counted-permits":    "redis/semaphore",
	"redis/fair":               "redis/fair",
	"redis/latch":              "redis/latch",
	"redis/multi":              "redis/multi",
	"redis/multi-kept":         "redis/multi",
	"redis/read-write":         "redis/read-write",
	"redis/redlock":            "redis/redlock",
	"redis/reentrant":          "redis/reentrant",
	"redis/replicated":         "redis/replicated",
	"redis/semaphore":          "redis/semaphore",
	"redis/waiting-upgrade":    "redis/read-write",
	"sqlite/record":            "sqlite/record",
	"sqlite/release-by-commit": "sqlite/record",
	"sqlite/shared-owner":      "sqlite/record",
	"zookeeper/any-writer":     "zookeeper/read-write",
	"zookeeper/read-write":     "zookeeper/read-write",
}

func builtInKinds() map[string]Kind {
	out := map[string]Kind{}
	for _, k := range testbed.Kinds {
		family, _, _ := strings.Cut(k.Name, "/")
		kind := Kind{Summary: k.Summary, Stores: k.On.Stores(), Reference: cmp.Or(imitates[k.Name], family)}
		if k.Mistake != nil {
			kind.Diff, kind.Production = k.Mistake.Diff, k.Mistake.Production
		}
		out[k.Name] = kind
	}
	return out
}

// packageKinds maps the name of a lock's Go package to its kind.
var packageKinds = map[string]string{
	"caslock":     "etcd/cas",
	"consullock":  "consul",
	"etcdlock":    "etcd",
	"inrow":       "rowlock/plain",
	"intable":     "postgres/plain",
	"onconsul":    "consul/plain",
	"onetcd":      "etcd/plain",
	"onredis":     "redis/plain",
	"onzookeeper": "zookeeper/plain",
	"redislock":   "redis",
	"zklock":      "zookeeper",
}

// SuggestKind returns a hint to append to the error for an unknown kind, or "" if no kind is close.
// It names a lock that is wrong on purpose only as the [Successor] of a removed kind.
func SuggestKind(name string) string {
	if next := Successor(name); next != "" {
		return fmt.Sprintf(": it has been replaced by %q", next)
	}
	all := slices.Sorted(maps.Keys(Kinds))
	near, ok := suggest.Nearest(name, all)
	if i := slices.IndexFunc(all, func(kind string) bool { return strings.HasSuffix(kind, "/"+name) }); i >= 0 {
		near, ok = all[i], true // only its store is missing
	}
	if kind, isPackage := packageKinds[path.Base(name)]; isPackage {
		near, ok = kind, true
	}
	switch {
	case !ok:
		return ""
	case isRecommended(near):
		return fmt.Sprintf(": did you mean %q?", near)
	}
	return ": check its spelling under \"Kinds of lock\" in docs/reference/scenario-language.md"
}

// isRecommended reports whether a kind is a production lock or a plain lock.
func isRecommended(kind string) bool {
	return Kinds[kind].Reference == kind || strings.HasSuffix(kind, "/plain")
}

// unknownKind returns the error for a value of the parameter kind.
func unknownKind(name string) error {
	hint := cmp.Or(suggest.DidYouMean(name, []string{ownlock.Kind}), SuggestKind(name))
	return fmt.Errorf("unknown value of kind %q%s", name, hint)
}

// defaultKind returns the reference lock of a store or its alias, or "" for an unknown store.
func defaultKind(store string) string {
	if kind := suggest.ApproachOf(store).Kind; kind != "" {
		return kind
	}
	for _, k := range testbed.Kinds {
		if slices.Contains(Kinds[k.Name].Stores, store) {
			return k.Name
		}
	}
	return ""
}

// kindOf looks a name up in [Kinds], and also knows the kind of an importer's lock.
func kindOf(name string) Kind {
	if name == ownlock.Kind {
		return Kind{Summary: testbed.Own.Summary, Stores: ownlock.Stores()}
	}
	return Kinds[name]
}

func kindNames() []string { return append(slices.Clip(builtInKindNames), ownlock.Kind) }

var builtInKindNames = slices.Sorted(maps.Keys(Kinds))

// isForeignCommand reports whether an importer's lock could send a command of that name.
// A SHOW is recorded as a SELECT.
func isForeignCommand(name string) bool { return name == strings.ToUpper(name) && name != "SHOW" }

// ownCommand reports whether an importer's lock in the scenario could send the command.
// Only a run can tell whether it does.
func (s *Scenario) ownCommand(name string) bool {
	return isForeignCommand(name) &&
		slices.ContainsFunc(s.Variants, func(v Variant) bool { return s.ParamsOf(&v)["kind"] == ownlock.Kind })
}

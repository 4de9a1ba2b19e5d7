package sentence

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

const (
	maxNamed  = 3 // clients or locks that get a sentence of their own
	maxListed = 5 // items that a list names
)

var theLock = i18n.New("the lock", "锁")

// name returns an actor's name as prose spells it.
func (b *builder) name(actor string) string {
	if role := b.Role(actor); role == trace.RoleStore || role == trace.RoleResource { // a store may keep only the data
		return trace.Product(actor)
	}
	return actor
}

// subject is name for the start of a sentence: "The report".
func (b *builder) subject(actor string) i18n.Text { return b.withArticle("The", actor) }

// object is name for the middle of a sentence: "the report".
func (b *builder) object(actor string) i18n.Text { return b.withArticle("the", actor) }

// commonNouns are the names of resources that take an article. Any other name may be a plural or an adjective.
var commonNouns = []string{
	"balance", "cache", "counter", "cup", "data", "database", "log", "mood", "mug", "price", "report", "stock",
}

// withArticle is name, but in English it puts an article before a common noun.
func (b *builder) withArticle(article, actor string) i18n.Text {
	if b.Role(actor) == trace.RoleResource && slices.Contains(commonNouns, actor) {
		return i18n.New(article+" "+actor, actor)
	}
	return i18n.Same(b.name(actor))
}

// holder classifies a client after a step.
func (b *builder) holder(step int, client string) timeline.Holder {
	if i, known := b.Actor(client); known {
		return b.State(step, i).Holder
	}
	return timeline.HolderNone
}

// lease returns a client's latest lease after a step, and whether it has a deadline.
func (b *builder) lease(step int, client string) (timeline.Lease, bool) {
	if i, known := b.Actor(client); known {
		return b.Lease(step, i)
	}
	return timeline.Lease{}, false
}

// lock names a lock, by its key if the run has several.
func (b *builder) lock(key string) i18n.Text {
	if len(b.Locks) > 1 && key != "" {
		return i18n.Same(key)
	}
	return theLock
}

// lockOf names the lock of an action.
func (b *builder) lockOf(a trace.Action) i18n.Text {
	switch {
	case slices.Contains(a.Flags, "read"):
		return i18n.New("a read lock", "读锁")
	case slices.Contains(a.Flags, "write"):
		return i18n.New("the write lock", "写锁")
	}
	return b.lock(a.Options["on"])
}

// listOf is [list] for facts.
func (b *builder) listOf(facts []trace.Fact) string {
	var names []string
	for _, f := range facts {
		names = append(names, b.name(f.In(string(b.lang))))
	}
	return list(names).In(b.lang)
}

// list joins names, and counts those of a crowd.
func list(names []string) i18n.Text {
	switch n := len(names); {
	case n > maxListed:
		return i18n.Sprintf("%s, %s and %s others", "%s、%s 和另外 %s 个", names[0], names[1], i18n.Count(n-2))
	case n > 1 && names[n-1] == trace.AndMore:
		return i18n.Sprintf("%s and others", "%s 等", names[0])
	case n > 1:
		allButLast := i18n.New(strings.Join(names[:n-1], ", "), strings.Join(names[:n-1], "、"))
		return i18n.Sprintf("%s and %s", "%s 和 %s", allButLast, names[n-1])
	}
	return i18n.Same(strings.Join(names, ""))
}

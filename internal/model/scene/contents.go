package scene

import (
	"cmp"
	"maps"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// maxKeys is the number of keys that the store's pane has room for.
const maxKeys = 4

func (b *builder) noteChanges(e *trace.Event) {
	b.changed = b.changed || len(e.Changes) > 0 || e.Trusted != nil || e.State != ""
	if len(e.Changes) > 0 {
		b.deleted = slices.DeleteFunc(slices.Clone(e.Changes), func(c trace.KeyChange) bool { return !c.Deleted || e.Unreachable(c) })
	}
}

// trustedStore returns the first trusted server that is up, else the first trusted one, or "".
func (b *builder) trustedStore() string {
	trusted := b.world.Trusted
	if len(trusted) == 0 {
		return ""
	}
	return trusted[max(0, slices.IndexFunc(trusted, func(name string) bool { return !b.world.Gone(name) }))]
}

// followContents lists the lock's key and the latest changes, in the order of their names.
func (b *builder) followContents() {
	if !b.changed {
		return
	}
	b.changed = false
	type candidate struct {
		trace.KeyChange
		rank int
	}
	store, owners := b.trustedStore(), b.timeline.Tally(b.world.Step).Owners
	var keys []candidate
	for _, k := range append(slices.Collect(maps.Values(b.world.Keys)), b.deleted...) {
		if k.Store != store && slices.Contains(b.timeline.Stores, k.Store) {
			continue
		}
		rank := b.timeline.ChangedAt(b.world.Step, trace.KeyID{Store: k.Store, Key: k.Key})
		if k.Key == b.timeline.Header.Lock || slices.Contains(owners, k.Session) {
			rank = b.world.Step + 1
		}
		keys = append(keys, candidate{k, rank})
	}
	byName := func(x, y candidate) int {
		return cmp.Or(b.laneOf(x.Store)-b.laneOf(y.Store), cmp.Compare(x.Key, y.Key))
	}
	slices.SortFunc(keys, func(x, y candidate) int { return cmp.Or(y.rank-x.rank, byName(x, y)) })
	shown := keys[:min(len(keys), maxKeys)]
	slices.SortFunc(shown, byName)
	stored := Stored{Store: Plain(store), Down: b.world.Gone(store), More: len(keys) - len(shown)}
	for _, c := range shown {
		k := b.key(&c.KeyChange, store)
		stored.Resource = stored.Resource || c.Store != store
		stored.Keys = append(stored.Keys, intern(&b.Keys, b.keys, k, k))
	}
	b.Contents.Set(b.step, stored)
}

func (b *builder) key(c *trace.KeyChange, store string) Key {
	k := Key{Name: Plain(c.Key), Value: phrase(c.Fact, c.Value), Expires: millis(c.Expires), TTL: millis(c.TTL)}
	switch {
	case c.Deleted:
		return Key{Name: k.Name, Deleted: true, Note: i18n.New("deleted", "已删除")}
	case c.Seen > 0:
		k.Note = clipf("highest token: %d", "最大令牌：%d", c.Seen)
	case c.Store != store:
		k.Note = i18n.New("kept by the resource", "保存在资源一侧")
	case c.Expires > 0:
	case c.Session != "":
		k.Note = clipf("%s's session", "%s 的会话", c.Session)
	case slices.Contains(b.timeline.Locks, c.Key):
		k.Note = i18n.New("no expiry", "永不过期")
	}
	return k
}

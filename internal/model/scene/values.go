package scene

import (
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Value is the content of a resource.
type Value struct {
	Text  i18n.Text
	Wrong bool // the write that stored it broke a rule
}

// latestKey returns the key of a store or resource that was written last, or else its first.
func (b *builder) latestKey(store string) (key trace.KeyChange, ok bool) {
	if e := b.tracker.written[store]; e != nil {
		for _, c := range e.Changes {
			if c.Store == store && !c.Deleted {
				return c, true
			}
		}
	}
	for id, k := range b.world.Keys {
		if id.Store == store && (!ok || k.Key < key.Key) {
			key, ok = k, true
		}
	}
	return key, ok
}

// followValues records the value of each resource.
func (b *builder) followValues() {
	for name, i := range b.lanes {
		if b.Lanes[i].Role != trace.RoleResource {
			continue
		}
		if k, ok := b.latestKey(name); ok {
			e := b.tracker.written[name]
			b.Lanes[i].Value.Set(b.step, Value{b.valueText(k), e != nil && len(e.Violations) > 0})
		}
	}
}

// valueText words a resource's value. A grant's id, such as A#1, goes by its client.
func (b *builder) valueText(k trace.KeyChange) i18n.Text {
	if client, _, isID := strings.Cut(k.Value, "#"); isID && b.laneOf(client) != None {
		return clipf("%s signs", "%s 签名", client)
	}
	return phrase(k.Fact, k.Value)
}

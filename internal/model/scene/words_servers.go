package scene

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Value is the content of a resource.
type Value struct {
	Text  i18n.Text
	Wrong bool // the write that stored it broke a rule
}

func (b *builder) serverWords(a *trace.ActorView) Words {
	switch {
	case a.Gone():
		return say(ToneFault, "is down", "已宕机")
	case a.State == trace.StatePaused:
		return say(ToneFault, "paused", "暂停中")
	case len(b.timeline.Stores) > 1:
		return b.copyWords(a.Name)
	}
	tally := b.timeline.Tally(b.world.Step)
	switch {
	case b.timeline.Subject == timeline.SubjectRows || b.timeline.Subject == timeline.SubjectNone || b.clients.storage == unseen:
		return b.latestKeyWords(a.Name)
	case b.timeline.Subject == timeline.SubjectCount || b.clients.storage == byCount:
		return say(ToneTruth).after(clipf("count = %d", "计数 = %d", tally.Count))
	case len(tally.Owners) == 0 && len(b.timeline.Locks) > 1:
		return say(ToneTruth, "all locks are free", "所有锁都空闲", "free", "空闲")
	case len(tally.Owners) == 0:
		return say(ToneTruth, "the lock is free", "锁空闲", "free", "空闲")
	case len(tally.Owners) > 1:
		return say(ToneTruth).after(clipf("%s are owners", "持有者：%s", who(tally.Owners)), clipf("%d owners", "%d 个持有者", len(tally.Owners)))
	}
	return b.ownerWords(a.Name, tally.Owners[0])
}

// ownerWords describe the only server while one client owns the lock.
func (b *builder) ownerWords(store, owner string) Words {
	lock := b.timeline.Header.Lock
	w := say(ToneTruth).after(clipf("%s owns the lock", "锁归 %s", owner), clipf("%s owns it", "锁归 %s", owner), Plain(owner))
	if k, ok := b.world.Keys[trace.KeyID{Store: store, Key: lock}]; ok {
		value := phrase(k.Fact, k.Value)
		if k.Value != "" && !strings.Contains(k.Value, " ") {
			w = say(ToneTruth).after(clipf("%s = %s", "%s = %s", lock, value), clipf("key = %s", "键 = %s", value), value, Plain(owner))
		}
		w.Until, w.Timed = millis(k.Expires), 3
		if k.Expires == 0 && k.Session == "" && k.Fact.ID() == "" {
			for _, f := range slices.Backward(slices.Clone(w.Forms[:3])) {
				w = w.after(clipf("%s · no expiry", "%s · 永不过期", f))
			}
		}
		return w
	}
	queue := 0
	for id, k := range b.world.Keys {
		if id.Store == store && k.Session != "" {
			queue++
		}
	}
	if queue > 1 {
		return w.after(clipf("%s is first of %d in the queue", "%s 排第一，队列中共 %d 个", owner, queue), clipf("%d in the queue", "%d 个在排队", queue))
	}
	return w
}

// copyWords describe one of several servers.
func (b *builder) copyWords(store string) Words {
	actor, _ := b.timeline.Actor(store)
	w := say(ToneTruth, "no key", "没有键")
	if h := b.timeline.State(b.world.Step, actor).Holding; h != nil && len(h.Owners) > 0 {
		w = say(ToneTruth).after(clipf("has %s's key", "有 %s 的键", who(h.Owners)), who(h.Owners))
	}
	if b.timeline.Tally(b.world.Step).Primary == store {
		return w.after(clipf("%s · primary", "%s · 主节点", w.Forms[0]))
	}
	return w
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

func (b *builder) latestKeyWords(store string) Words {
	k, ok := b.latestKey(store)
	if !ok {
		return Words{}
	}
	return say(ToneTruth).after(clipf("%s: %s", "%s：%s", k.Key, phrase(k.Fact, k.Value)))
}

// followResource records a resource's value and its words.
func (b *builder) followResource(name string, lane *Lane) {
	k, ok := b.latestKey(name)
	if !ok {
		return
	}
	value := Value{Text: phrase(k.Fact, k.Value)}
	if e := b.tracker.written[name]; e != nil {
		value.Wrong = len(e.Violations) > 0
	}
	lane.Value.Set(b.step, value)
	w := Words{Forms: []i18n.Text{clipf("%s = %s", "%s = %s", k.Key, value.Text), value.Text}}
	if k.Seen > 0 {
		w = w.after(clipf("%s · highest token: %d", "%s · 最大令牌：%d", w.Forms[0], k.Seen), clipf("%s · has seen token %d", "%s · 见过令牌 %d", value.Text, k.Seen))
	}
	if value.Wrong {
		w.Tone = ToneWrong
	}
	lane.Words.Set(b.step, w)
}

package player

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// Keys implements [screen.Screen]. The keys of a mode cover the player's, and those of a
// dialog cover both.
func (p *Player) Keys() []screen.Key {
	keys := p.keys
	switch {
	case p.run == nil:
	case p.blank:
		return p.blankKeys()
	case p.presenting:
		keys = cover(p.presentKeys(), mapKeys(keys, unhinted))
	case p.atEnd():
		keys = cover(p.summaryKeys(), keys)
	}
	if d := p.shownDialog(); d != nil {
		keys = cover(p.dialogKeys(d), mapKeys(keys, p.dismissing))
	}
	if p.run != nil && p.busy(slotRun) {
		keys = cover([]screen.Key{{Names: []string{"esc"}, Help: i18n.New("cancel the run", "取消运行"), Do: p.cancelRun}}, keys)
	}
	return slices.Concat(keys, p.app.GlobalKeys(nil))
}

// cover returns the keys of top, and those of below under the names that top leaves free.
func cover(top, below []screen.Key) []screen.Key {
	taken := func(name string) bool {
		return slices.ContainsFunc(top, func(k screen.Key) bool { return slices.Contains(k.Names, name) })
	}
	keys := slices.Clone(top)
	for _, k := range below {
		if k.Names = slices.DeleteFunc(slices.Clone(k.Names), taken); len(k.Names) > 0 {
			keys = append(keys, k)
		}
	}
	return keys
}

func mapKeys(keys []screen.Key, change func(screen.Key) screen.Key) []screen.Key {
	changed := make([]screen.Key, len(keys))
	for i, k := range keys {
		changed[i] = change(k)
	}
	return changed
}

// dismissing returns a key of the player as it works under a dialog.
func (p *Player) dismissing(k screen.Key) screen.Key {
	do := k.Do
	k.Do = func() {
		p.dismiss()
		do()
	}
	return unhinted(k)
}

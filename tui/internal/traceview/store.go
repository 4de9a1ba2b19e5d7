package traceview

import (
	"cmp"
	"slices"

	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// barWidth is the width of a key's TTL bar.
const barWidth = 8

// keyWidth is the minimum width of a key that is shortened.
const keyWidth = 7

// manyKeys is the number of keys up to which a store lists them by name.
const manyKeys = 6

// storage is a store or resource with the keys that the pane shows.
type storage struct {
	name string
	role trace.Role
	keys []keyRow
}

// keyRow is a key that exists or that the current step removed.
type keyRow struct {
	trace.KeyChange
	changedAt   int
	unreachable bool // it is not deleted: its store is down
}

// Store lists the keys of resources, then of stores, and marks the step's changes. Among many keys,
// the latest changes come first. If only one storage needs a name, it goes into the title. The list
// stops soon after limit lines, so that a long queue costs little.
func (v View) Store(width, limit int) Pane {
	s := newStepView(v)
	storages := s.storages()
	c := Pane{Title: s.tr(txt.PaneStore)}
	named := slices.DeleteFunc(slices.Clone(storages), func(k storage) bool { return !k.isNamed() })
	if len(named) == 1 {
		c.Title += s.Sign.Separator + named[0].name
	}
	for _, k := range storages {
		switch {
		case len(k.keys) == 0:
			c.Lines = append(c.Lines, cells.Line{{Text: s.Fit(s.empty(k.name, len(storages)), width), Look: looks.Dim}})
		case len(named) > 1 && k.isNamed():
			c.Lines = append(c.Lines, cells.Line{{Text: s.Fit(k.name, width), Look: looks.Title}})
		}
		for _, row := range k.keys {
			if len(c.Lines) > limit {
				return c
			}
			c.Lines = append(c.Lines, s.keyLines(row, k.isStore(), width)...)
		}
		c.Lines = append(c.Lines, s.sessionLines(k.name, width, limit)...)
	}
	return c
}

// empty says that a store is down or has no keys.
func (s *stepView) empty(name string, storages int) string {
	if a, ok := s.world.Actor(name); ok && a.Gone() {
		return s.trf(txt.IsDown, name)
	}
	if storages == 1 {
		return s.tr(txt.Empty)
	}
	return s.trf(txt.IsEmpty, name)
}

func (k *storage) isStore() bool { return k.role == trace.RoleStore }

// isNamed reports whether the storage needs a heading. A resource whose only key is its own
// name does not.
func (k *storage) isNamed() bool {
	return k.isStore() || slices.ContainsFunc(k.keys, func(r keyRow) bool { return r.Key != k.name })
}

// storages returns the non-empty resources and then the stores, each in header order.
func (s *stepView) storages() []storage {
	var resources, stores []storage
	for i := range s.world.Actors {
		k := storage{name: s.world.Actors[i].Name, role: s.world.Actors[i].Role}
		if k.role == trace.RoleClient {
			continue
		}
		k.keys = s.keyRows(k.name)
		switch {
		case k.isStore():
			stores = append(stores, k)
		case len(k.keys) > 0:
			resources = append(resources, k)
		}
	}
	return append(resources, stores...)
}

func (s *stepView) keyRows(store string) []keyRow {
	var rows []keyRow
	for _, k := range s.world.KeysOf(store) {
		changedAt := s.timeline.ChangedAt(s.Step, trace.KeyID{Store: store, Key: k.Key})
		rows = append(rows, keyRow{KeyChange: k, changedAt: changedAt})
	}
	for _, c := range s.event().Changes {
		if c.Deleted && c.Store == store {
			rows = append(rows, keyRow{c, s.Step, s.event().Unreachable(c)})
		}
	}
	if len(rows) > manyKeys {
		slices.SortStableFunc(rows, func(a, b keyRow) int { return cmp.Compare(b.changedAt, a.changedAt) })
	}
	return rows
}

// keyLines renders a key with its value, lifetime and watchers.
func (s *stepView) keyLines(k keyRow, sayEndless bool, width int) []cells.Line {
	if k.Deleted {
		return []cells.Line{{{Text: s.deleted(k, width), Look: looks.Dim}}}
	}
	look, flag := looks.Plain, ""
	if s.Step > 0 && k.changedAt == s.Step {
		look, flag = cells.Bold, " "+s.Sign.Changed
	}
	value := s.phrase(k.Fact, k.Value)
	text := k.Key + " = " + value
	lines := cells.Hang(cells.Line{{Text: text, Look: look}, {Text: flag, Look: looks.Accent}}, width, 2)
	switch {
	case k.Expires > 0:
		lines = append(lines, s.timeLeft(k.KeyChange, width))
	case k.Session != "" && sayEndless:
		lines = append(lines, cells.Line{{Text: s.Fit("  "+s.trf(txt.WithSession, k.Session), width), Look: looks.Dim}})
	case sayEndless && slices.Contains(s.timeline.Locks, k.Key): // only locks are expected to expire
		lines = append(lines, cells.Line{{Text: s.Fit("  "+s.tr(txt.NoExpiry), width), Look: looks.Dim}})
	}
	if k.Seen > 0 {
		lines = append(lines, cells.Line{{Text: s.Fit("  "+s.trf(txt.SeenToken, k.Seen), width), Look: looks.Dim}})
	}
	if watchers := s.world.Watchers(k.Store, k.Key); len(watchers) > 0 {
		lines = append(lines, cells.Line{{Text: s.Fit("  "+s.trf(txt.WatchedBy, some(watchers)), width), Look: looks.Dim}})
	}
	return lines
}

// deleted says that a key was deleted, has expired or is out of reach.
func (s *stepView) deleted(k keyRow, width int) string {
	text := txt.KeyDeleted
	if k.unreachable {
		text = txt.KeyOutOfReach
	} else if s.event().Kind == trace.KindExpire {
		text = keyExpired
	}
	room := width - cells.Width(s.Sign.Gone+" "+s.trf(text, ""))
	short := cells.FitMiddle(k.Key, max(room, keyWidth), s.Sign.Ellipsis)
	return s.Fit(s.Sign.Gone+" "+s.trf(text, short), width)
}

// timeLeft renders the remaining TTL of a key as a bar and a number.
func (s *stepView) timeLeft(k trace.KeyChange, width int) cells.Line {
	left := max(k.Expires-s.world.At, 0)
	text := s.Choose(width-barWidth-3,
		s.trf(txt.TimeLeftOf, timeText(left), timeText(k.TTL)), timeText(left))
	return cells.Line{{Text: "  "}, {Text: s.Bar(barWidth, left, k.TTL), Look: looks.Store}, {Text: " " + text}}
}

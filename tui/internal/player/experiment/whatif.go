package experiment

import (
	"context"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/uitext"
	"github.com/lockstep-sim/lockstep/tui/internal/card"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/player/display"
	"github.com/lockstep-sim/lockstep/tui/internal/player/runs"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

var (
	textFindBreak = i18n.New("find the shortest way to break this lock", "找出让这把锁出错的最简方式")
	textLength    = i18n.New("how long: ", "时长：")
	textNoLength  = i18n.New("this has no duration", "这一项没有时长")
)

// menu is the state of "what if".
type menu struct {
	entries []*entry
	at      int
	ready   bool
	typed   []func()       // keys pressed before the offers arrived
	length  *screen.Prompt // a duration for the chosen entry; empty while it is not active
}

// entry is an offer of the library, or an action that is listed like one.
type entry struct {
	catalog.Offer        // Default follows the user's choice
	do            func() // nil for an offer
}

// option returns the chosen option, with the typed length if there is one.
func (e *entry) option(length string) catalog.OfferOption {
	o := e.Options[e.Default]
	switch {
	case length == "":
		return o
	case o.WithLength == nil:
		return catalog.OfferOption{Text: o.Text, Note: catalog.TranslationsOf(textNoLength)}
	}
	return o.WithLength(length)
}

func actionEntry(subject, text i18n.Text, do func()) *entry {
	options := []catalog.OfferOption{{Text: catalog.TranslationsOf(text)}}
	return &entry{catalog.Offer{Subject: catalog.TranslationsOf(subject), Options: options}, do}
}

// with applies a key to the chosen entry, as soon as there is one.
func (m *menu) with(do func(*entry)) {
	switch {
	case !m.ready:
		m.typed = append(m.typed, func() { m.with(do) })
	case len(m.entries) > 0:
		do(m.entries[m.at])
	}
}

func (m *menu) move(by int) {
	m.with(func(*entry) { m.at = (m.at + by + len(m.entries)) % len(m.entries) })
}

// jump moves like move, but stops at the ends.
func (m *menu) jump(by int) {
	m.with(func(*entry) { m.at = max(0, min(m.at+by, len(m.entries)-1)) })
}

func (m *menu) lengthen(by int) {
	m.with(func(e *entry) { e.Default = max(0, min(e.Default+by, len(e.Options)-1)) })
}

// WhatIf opens the menu of what can happen at the cursor.
func (x *Dialogs) WhatIf() {
	m := &menu{}
	d := &display.Dialog{Card: func() *card.Card { return x.menuCard(m) }, Move: m.move, Keys: x.menuKeys(m)}
	m.length, d.Type = &d.Prompt, func(msg tea.KeyPressMsg) { x.typeLength(m, msg) }
	x.display.Open(d)
	lab, setup, step := x.app.Library.Lab, x.cursor.Run().Setup, x.cursor.ShownStep()
	x.jobs.Start(runs.SlotDialog, func(ctx context.Context) func() {
		offers, err := lab.Offers(ctx, setup, step)
		if err != nil {
			return func() { x.display.ShowError(txt.CannotChange, err) }
		}
		return func() {
			m.entries, m.ready = x.entries(offers), true
			for _, key := range m.typed {
				if x.display.Dialog() == d {
					key()
				}
			}
		}
	})
}

func (x *Dialogs) menuKeys(m *menu) []screen.Key {
	page := func() int { return x.walker.Frame().Room() }
	keys := []screen.Key{
		{
			Names: []string{"left", "h"}, Help: i18n.New("shorter", "缩短"), Do: func() { m.lengthen(-1) },
			Hints: []screen.Hint{{
				Rank: screen.ActionRank, Text: i18n.New("how long", "多久"), Keys: []string{"left", "right"},
				When: func() bool { return len(m.entries) > 0 && len(m.entries[m.at].Options) > 1 },
			}},
		},
		{Names: []string{"right", "l"}, Help: i18n.New("longer", "加长"), Do: func() { m.lengthen(1) }},
		screen.Action(i18n.New("run it", "运行"), func() { x.choose(m) }, "enter"),
		screen.Unhinted(screen.Action(textFindBreak, x.BreakIt, "b")),
	}
	cancel := screen.Action(i18n.New("cancel", "取消"), x.display.CloseDialog, "esc", "q", "w")
	return slices.Concat(keys, x.lengthKeys(m), []screen.Key{cancel}, screen.PageKeys(page, m.jump))
}

// lengthKeys returns the keys that begin a typed length.
func (x *Dialogs) lengthKeys(m *menu) []screen.Key {
	var keys []screen.Key
	for key := range strings.SplitSeq("0123456789.-", "") { // a minus sign is refused, and must not change the speed
		keys = append(keys, screen.Key{Names: []string{key}, BeginsText: true, Do: func() {
			*m.length = screen.Prompt{Active: true, Label: x.app.Text(textLength)}
			m.length.SetValue(key)
		}})
	}
	keys[0].Help = i18n.New("any digit: type a duration", "任意数字：输入时长")
	keys[0].Hints = []screen.Hint{{
		Rank: screen.ActionRank, Text: i18n.New("type it", "输入时长"), Keys: []string{"0–9"},
		When: func() bool { return len(m.entries) > 0 && m.entries[m.at].option("").WithLength != nil },
	}}
	return keys
}

// typeLength handles a key while the user types a length. Escape drops the text; so does an arrow, before it moves.
func (x *Dialogs) typeLength(m *menu, msg tea.KeyPressMsg) {
	switch msg.Code {
	case tea.KeyEnter:
		x.choose(m)
	case tea.KeyEsc:
		*m.length = screen.Prompt{}
	case tea.KeyUp, tea.KeyDown, tea.KeyLeft, tea.KeyRight:
		*m.length = screen.Prompt{}
		if arrow := screen.FindKey(x.app.Top().Keys(), msg.String()); arrow != nil {
			x.app.Perform(arrow)
		}
	default:
		m.length.Edit(msg)
	}
}

// entries puts the change that was undone here before the offers, and the actions of an
// own variant after them.
func (x *Dialogs) entries(offers []catalog.Offer) []*entry {
	var all []*entry
	if own := x.undone; own != nil && runs.IDOf(x.parent(x.variants.OwnSetup(*own))) == runs.IDOf(x.cursor.Run().Setup) {
		all = append(all, actionEntry(uitext.Again, i18n.Same(own.Name), func() { x.redo(*own) }))
	}
	for _, o := range offers {
		all = append(all, &entry{Offer: o})
	}
	if x.cursor.Changed() {
		this := i18n.New("this variant", "这个方案")
		all = append(all,
			actionEntry(this, i18n.New("rename", "重命名"), x.display.BeginNaming),
			actionEntry(this, i18n.New("save as a scenario file", "保存为场景文件"), x.save))
	}
	return all
}

// choose runs the chosen entry, unless that refuses the typed length.
func (x *Dialogs) choose(m *menu) {
	length := m.length.Value()
	m.with(func(e *entry) {
		if change := e.option(length).Change; !change.IsZero() {
			x.change(change, x.learner.Asks())
		} else if e.do != nil && length == "" {
			e.do()
		}
	})
}

func (x *Dialogs) menuCard(m *menu) *card.Card {
	b := x.display.NewCard(x.app.Text(uitext.WhatIf, x.cursor.Now()), looks.Yours)
	width := 0
	for _, e := range m.entries {
		width = max(width, cells.Width(x.app.Words(e.Subject))+2)
	}
	width = min(width, x.app.Width/4)
	for i, e := range m.entries {
		subject := cells.FitMiddle(x.app.Words(e.Subject), width-1, x.app.Theme.Sign.Ellipsis)
		if i > 0 && i != m.at && x.app.Words(m.entries[i-1].Subject) == x.app.Words(e.Subject) {
			subject = ""
		}
		pointer, look := b.Pointer(i == m.at)
		head := cells.Line{{Text: card.Pad(subject, width), Look: look}, pointer}
		b.Item(head, x.entryText(m, e), i == m.at, func(int) {
			if m.at == i {
				x.choose(m)
			}
			m.at = i
		})
	}
	if !m.ready {
		b.Say(x.app.Text(uitext.Looking), looks.Dim)
	} else if len(m.entries) == 0 {
		b.Say(x.app.Text(uitext.NoOffers), looks.Plain)
	}
	b.Gap()
	key := cells.Line{{Text: card.Pad("", width) + "b ", Look: looks.Accent | cells.Bold}}
	b.Item(key, cells.Line{{Text: x.app.Text(textFindBreak)}}, false, func(int) { x.BreakIt() })
	return b
}

// entryText shows a chosen entry with its note, and with arrows around a length that varies.
func (x *Dialogs) entryText(m *menu, e *entry) cells.Line {
	if e != m.entries[m.at] {
		return cells.Line{{Text: x.app.Words(e.option("").Text)}}
	}
	o, sign := e.option(m.length.Value()), x.app.Theme.Sign
	text, note := x.app.Words(o.Text), looks.Dim
	if o.Change.IsZero() {
		note = looks.Bad
	}
	line := cells.Line{{Text: text, Look: looks.Title}}
	if before, after, ok := strings.Cut(text, o.Length); ok && o.Length != "" && len(e.Options) > 1 {
		line = cells.Line{
			{Text: before, Look: looks.Title},
			{Text: sign.Less + " " + o.Length + " " + sign.Greater, Look: looks.Yours | cells.Bold},
			{Text: after, Look: looks.Title},
		}
	}
	return append(line, cells.Span{Text: "   " + x.app.Words(o.Note), Look: note})
}

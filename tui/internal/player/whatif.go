package player

import (
	"context"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/tui/internal/card"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

var (
	textWhatIf    = i18n.New("What if, at %s …", "如果在 %s 时……")
	textNoLab     = i18n.New("this run cannot be changed", "这个场景无法改动")
	textNoOffers  = i18n.New("Nothing can be changed here.", "这里没有可以改动的地方。")
	textLooking   = i18n.New("looking at what can happen…", "正在列出可选的故障……")
	textFindBreak = i18n.New("find the shortest way to break this lock", "找出让这把锁出错的最简方式")
)

// menu is the state of "what if".
type menu struct {
	entries []*entry
	at      int
	ready   bool
	typed   []func() // keys pressed before the offers arrived
}

// entry is an offer of the library, or an action that is listed like one.
type entry struct {
	catalog.Offer        // Default follows the user's choice
	do            func() // nil for an offer
}

func (e *entry) option() catalog.OfferOption { return e.Options[e.Default] }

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

func (p *Player) needsLab() i18n.Text {
	if p.app.Library.Lab == nil || p.app.Library.Recorded(p.lesson.ID) {
		return textNoLab
	}
	if p.shows(route.KindRemember) { // it has the fix
		return i18n.Text{}
	}
	return p.needsPicture()
}

// whatIf opens the menu of what can happen at the cursor.
func (p *Player) whatIf() {
	m := &menu{}
	d := &dialog{card: func() *card.Card { return p.menuCard(m) }, move: m.move, keys: p.menuKeys(m)}
	p.open(d)
	lab, setup, step := p.app.Library.Lab, p.run.setup, p.shownStep()
	p.start(slotDialog, func(ctx context.Context) func() {
		offers, err := lab.Offers(ctx, setup, step)
		if err != nil {
			return func() { p.showError(textNoLab, err) }
		}
		return func() {
			m.entries, m.ready = p.entries(offers), true
			for _, key := range m.typed {
				if p.dialog == d {
					key()
				}
			}
		}
	})
}

func (p *Player) menuKeys(m *menu) []screen.Key {
	page := func() int { return p.frame().Room() }
	return append([]screen.Key{
		{
			Names: []string{"left", "h"}, Help: i18n.New("shorter", "缩短"), Do: func() { m.lengthen(-1) },
			Hints: []screen.Hint{{
				Rank: actionRank, Text: i18n.New("how long", "多久"), Keys: []string{"left", forwardKey},
				When: func() bool { return len(m.entries) > 0 && len(m.entries[m.at].Options) > 1 },
			}},
		},
		{Names: []string{forwardKey, "l"}, Help: i18n.New("longer", "加长"), Do: func() { m.lengthen(1) }},
		action(i18n.New("run it", "运行"), func() { m.with(p.choose) }, "enter"),
		unhinted(action(textFindBreak, p.breakIt, "b")),
		action(i18n.New("cancel", "取消"), p.closeDialog, "esc", "q", "w"),
	}, screen.PageKeys(page, m.jump)...)
}

// entries puts the change that was undone here before the offers, and the actions of an
// own variant after them.
func (p *Player) entries(offers []catalog.Offer) []*entry {
	var all []*entry
	if own := p.edits.undone; own != nil && idOf(p.parent(p.ownSetup(*own))) == idOf(p.run.setup) {
		all = append(all, actionEntry(i18n.New("again", "重做"), i18n.Same(own.Name), func() { p.redo(*own) }))
	}
	for _, o := range offers {
		all = append(all, &entry{Offer: o})
	}
	if p.run.trial != nil {
		this := i18n.New("this variant", "这个方案")
		all = append(all,
			actionEntry(this, i18n.New("rename", "重命名"), p.beginRename),
			actionEntry(this, i18n.New("save as a scenario file", "保存为场景文件"), p.save))
	}
	return all
}

func (p *Player) choose(e *entry) {
	if e.do != nil {
		e.do()
		return
	}
	p.change(e.option().Change, p.asks())
}

func (p *Player) menuCard(m *menu) *card.Card {
	b := p.newCard(p.tr(textWhatIf, p.now()), looks.Yours)
	width := 0
	for _, e := range m.entries {
		width = max(width, cells.Width(p.words(e.Subject))+2)
	}
	width = min(width, p.app.Width/4)
	for i, e := range m.entries {
		subject := cells.FitMiddle(p.words(e.Subject), width-1, p.app.Theme.Sign.Ellipsis)
		if i > 0 && i != m.at && p.words(m.entries[i-1].Subject) == p.words(e.Subject) {
			subject = ""
		}
		pointer, look := b.Pointer(i == m.at)
		head := cells.Line{{Text: card.Pad(subject, width), Look: look}, pointer}
		b.Item(head, p.entryText(e, i == m.at), i == m.at, func(int) {
			if m.at == i {
				p.choose(e)
			}
			m.at = i
		})
	}
	if !m.ready {
		b.Say(p.tr(textLooking), looks.Dim)
	} else if len(m.entries) == 0 {
		b.Say(p.tr(textNoOffers), looks.Plain)
	}
	b.Gap()
	key := cells.Line{{Text: card.Pad("", width) + "b ", Look: looks.Accent | cells.Bold}}
	b.Item(key, cells.Line{{Text: p.tr(textFindBreak)}}, false, func(int) { p.breakIt() })
	return b
}

// entryText shows a chosen entry with its note, and with arrows around a length that varies.
func (p *Player) entryText(e *entry, chosen bool) cells.Line {
	o, sign := e.option(), p.app.Theme.Sign
	text := p.words(o.Text)
	if !chosen {
		return cells.Line{{Text: text}}
	}
	line := cells.Line{{Text: text, Look: looks.Title}}
	if before, after, ok := strings.Cut(text, o.Length); ok && o.Length != "" && len(e.Options) > 1 {
		line = cells.Line{
			{Text: before, Look: looks.Title},
			{Text: sign.Less + " " + o.Length + " " + sign.Greater, Look: looks.Yours | cells.Bold},
			{Text: after, Look: looks.Title},
		}
	}
	return append(line, cells.Span{Text: "   " + p.words(o.Note), Look: looks.Dim})
}

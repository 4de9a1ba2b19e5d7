package screen

import (
	"slices"
	"strconv"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// Key declares a key once. Dispatch, the help and the footer all derive from it.
type Key struct {
	Names []string  // as Bubble Tea names them; hints show the first
	Help  i18n.Text // empty if the help of another key covers this one
	// First is the key's wording on the first page of the help. Most keys have none.
	First i18n.Text
	Do    func()
	// Off returns why the key is unavailable, or no text if it works. It is optional.
	Off   func() i18n.Text
	Hints []Hint
	// Always makes a control key work in a prompt and in a terminal that is too small.
	Always bool
	// BeginsText means that the key opens a prompt with itself as the first character.
	BeginsText bool
}

// Hint advertises an available key in the footer.
type Hint struct {
	// Rank orders the hints from the left; high ranks are the first not to fit.
	// A hint without a rank is hidden.
	Rank int
	Text i18n.Text
	Keys []string    // shown instead of the key's first name, for pairs such as ←/→
	When func() bool // limits the hint to when it is useful; optional
}

// Pinned is the rank of the hint that always stays at the right end of the footer.
const Pinned = -1

// WhyOff returns why the key is unavailable, or no text if it works.
func (k *Key) WhyOff() i18n.Text {
	if k.Off == nil {
		return i18n.Text{}
	}
	return k.Off()
}

// ReasonIf returns reason if off is true, and otherwise no text.
func ReasonIf(off bool, reason i18n.Text) i18n.Text {
	if off {
		return reason
	}
	return i18n.Text{}
}

// OffIf returns a function for [Key.Off] that gives reason while off reports true.
func OffIf(off func() bool, reason i18n.Text) func() i18n.Text {
	return func() i18n.Text { return ReasonIf(off(), reason) }
}

// Ranked returns a copy of a shared key whose hints have the given rank.
func (k *Key) Ranked(rank int) Key {
	ranked := *k
	ranked.Hints = slices.Clone(k.Hints)
	for i := range ranked.Hints {
		ranked.Hints[i].Rank = rank
	}
	return ranked
}

// GlobalKeys returns the keys that every screen appends to its own. ranks selects, by
// first name, the ones that the screen wants in its footer.
func (a *App) GlobalKeys(ranks map[string]int) []Key {
	keys := slices.Clone(a.Global)
	for i := range keys {
		if rank, ok := ranks[keys[i].Names[0]]; ok {
			keys[i] = keys[i].Ranked(rank)
		}
	}
	return keys
}

// OpenKey returns the key that opens the chosen entry of a list.
func OpenKey(help i18n.Text, open func()) Key {
	return Key{
		Names: []string{"enter", "right", "l"},
		Help:  help,
		Do:    open,
		Hints: []Hint{{Rank: 20, Text: txt.HintOpen}},
	}
}

// BackKey returns the key that leaves a screen. Its hint shows the first name.
func BackKey(back func(), names ...string) Key {
	return Key{Names: names, Help: txt.HelpBack, Do: back, Hints: []Hint{{Rank: 30, Text: txt.HintBack}}}
}

// MenuKeys returns all keys of a screen that is a list: its own, those that move the choice by a
// line or a page of rows, and the global ones.
func (a *App) MenuKeys(move func(by int), rows func() int, own ...Key) []Key {
	return slices.Concat(own, LineKeys(txt.HintChoose, move), PageKeys(rows, move), a.GlobalKeys(nil))
}

// Far is more lines than any screen has.
const Far = 1 << 20

// LineKeys returns the keys that move up and down by one. Their hint comes first.
func LineKeys(hint i18n.Text, move func(by int)) []Key {
	return []Key{
		{
			Names: []string{"up", "k"}, Help: i18n.New("up", "上移"),
			Do:    func() { move(-1) },
			Hints: []Hint{{Rank: 10, Text: hint, Keys: []string{"up", "down"}}},
		},
		{
			Names: []string{"down", "j"}, Help: i18n.New("down", "下移"),
			Do: func() { move(1) },
		},
	}
}

// PageKeys returns the keys that move by a page of rows and, by [Far], to either end.
func PageKeys(rows func() int, move func(by int)) []Key {
	return append([]Key{
		{
			Names: []string{"pgup"}, Help: txt.HelpPageUp,
			Do: func() { move(-rows()) },
		},
		{
			Names: []string{"pgdown", "space"}, Help: txt.HelpPageDown,
			Do: func() { move(rows()) },
		},
	}, EndKeys(move)...)
}

// EndKeys returns the keys that move, by [Far], to either end.
func EndKeys(move func(by int)) []Key {
	return []Key{
		{
			Names: []string{"g", "home"}, Help: i18n.New("to the top", "到顶部"),
			Do: func() { move(-Far) },
		},
		{
			Names: []string{"G", "end"}, Help: i18n.New("to the bottom", "到底部"),
			Do: func() { move(Far) },
		},
	}
}

// ActionRank follows the rank of the arrows. Hints of one rank keep their order.
const ActionRank = 15

// Action returns a key with the same text in the help and in the footer.
func Action(text i18n.Text, do func(), names ...string) Key {
	return Key{Names: names, Help: text, Do: do, Hints: []Hint{{Rank: ActionRank, Text: text}}}
}

// Unhinted returns a copy of a key that the footer does not mention.
func Unhinted(k Key) Key { return k.Ranked(0) }

// AnswerKeys returns a digit for each of n choices, at most 9. answer receives the choice's index, from 0.
func AnswerKeys(n int, text i18n.Text, answer func(choice int)) []Key {
	keys, digits := make([]Key, n), "1"
	if n > 1 {
		digits += "–" + strconv.Itoa(n)
	}
	for i := range keys {
		keys[i] = Unhinted(Action(text, func() { answer(i) }, strconv.Itoa(i+1)))
		if i == 0 {
			keys[i].Hints = []Hint{{Rank: ActionRank, Text: text, Keys: []string{digits}}}
		}
	}
	return keys
}

// Times returns how often to repeat the current key: its count, or 1.
func (a *App) Times() int { return max(a.Count, 1) }

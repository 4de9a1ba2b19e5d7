package figure

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// signs is a set of signs, each one cell wide.
type signs struct {
	line                           [16]string // by its arms
	unknown                        string     // the line while no server can answer
	holds, wrong, works, waits     string
	request, shaft, down, up       string
	ghost, ghostShaft              string
	ghostDown, ghostUp             string
	bend                           [16]string // of a thin line, by its arms
	curve                          [16]string
	watch                          string
	levels                         []string // of a gauge, from the lowest
	refusal, loss, crash           string
	fault, promotion, broken, tick string
	thin, more                     string
}

// The arms of a piece of a line.
const (
	armLeft = 1 << iota
	armRight
	armUp
	armDown
)

var unicodeSigns = signs{
	line:    [16]string{" ", "━", "━", "━", "┃", "┛", "┗", "┻", "┃", "┓", "┏", "┳", "┃", "┫", "┣", "╋"},
	unknown: "╍", holds: "█", wrong: "╱", works: "░", waits: "·",
	request: "●", shaft: "│", down: "▼", up: "▲", ghost: "╌", ghostShaft: "╎", ghostDown: "▽", ghostUp: "△",
	bend:  [16]string{" ", "─", "─", "─", "│", "┘", "└", "┴", "│", "┐", "┌", "┬", "│", "┤", "├", "┼"},
	curve: [16]string{" ", "─", "─", "─", "│", "╯", "╰", "┴", "│", "╮", "╭", "┬", "│", "┤", "├", "┼"},
	watch: "◂", levels: strings.Split("▁▂▃▄▅▆▇", ""),
	refusal: "○", loss: "×", crash: "╳", fault: "!", promotion: "▲", broken: "✗", tick: "┴", thin: "─", more: "…",
}

var asciiBends = [16]string{" ", "-", "-", "-", "|", "+", "+", "+", "|", "+", "+", "+", "|", "+", "+", "+"}

var asciiSigns = signs{
	line:    [16]string{" ", "=", "=", "=", "|", "+", "+", "+", "|", "+", "+", "+", "|", "+", "+", "+"},
	unknown: "?", holds: "#", wrong: "/", works: "~", waits: ".",
	request: "o", shaft: "|", down: "v", up: "^", ghost: "-", ghostShaft: ":", ghostDown: "v", ghostUp: "^",
	bend: asciiBends, curve: asciiBends, watch: "<", levels: strings.Split("_-=#", ""),
	refusal: "o", loss: "x", crash: "X", fault: "!", promotion: "^", broken: "x", tick: "+", thin: "-", more: "<",
}

func signsOf(t *looks.Theme) *signs {
	if t.ASCII {
		return &asciiSigns
	}
	return &unicodeSigns
}

// FirstSigns is the number of signs at the start of the [Legend] that a newcomer needs.
const FirstSigns = 5

// Legend explains the signs of a figure, in the order of [layout.Meanings].
func Legend(t *looks.Theme) []looks.Meaning {
	s := signsOf(t)
	bar := func(sign string) string { return strings.Repeat(sign, 6) }
	thin, gauge := strings.Repeat(s.thin, 4), slices.Clone(s.levels[max(len(s.levels)-6, 0):])
	slices.Reverse(gauge)
	samples := map[layout.Kind]cells.Span{
		layout.KindLock:        {Text: bar(s.line[armLeft|armRight]), Look: looks.Store},
		layout.KindBelief:      {Text: bar(s.holds), Look: looks.Belief},
		layout.KindMistake:     {Text: bar(s.wrong), Look: looks.Bad | looks.WrongBand},
		layout.KindOverdue:     {Text: bar(s.works), Look: looks.Bad},
		layout.KindWait:        {Text: bar(s.waits), Look: looks.Dim},
		layout.KindRequest:     {Text: s.request + s.shaft + s.down},
		layout.KindGauge:       {Text: strings.Join(gauge, ""), Look: looks.Store},
		layout.KindPath:        {Text: s.request + s.bend[armUp|armRight] + s.thin + s.bend[armLeft|armDown] + s.down, Look: looks.Yours},
		layout.KindGhost:       {Text: strings.Repeat(s.ghost, 3) + s.ghostShaft + s.ghostDown, Look: looks.Yours},
		layout.KindWatch:       {Text: s.watch + s.curve[armLeft|armDown], Look: looks.Belief},
		layout.KindRefusal:     {Text: s.refusal, Look: looks.Dim},
		layout.KindCrash:       {Text: s.crash, Look: looks.Bad},
		layout.KindPause:       {Text: s.curve[armRight|armDown] + thin + s.curve[armLeft|armDown], Look: looks.Yours},
		layout.KindLoss:        {Text: s.loss, Look: looks.Yours},
		layout.KindFault:       {Text: s.fault, Look: looks.Yours},
		layout.KindBlocked:     {Text: s.shaft + s.up, Look: looks.Dim},
		layout.KindTransaction: {Text: "[" + thin + "]"},
		layout.KindPromotion:   {Text: s.promotion, Look: looks.Yours},
		layout.KindUnknown:     {Text: bar(s.unknown), Look: looks.Store},
		layout.KindValue:       {Text: "A" + thin + s.thin, Look: looks.Store},
	}
	if t.Banded() {
		samples[layout.KindBelief] = cells.Span{Text: samples[layout.KindLock].Text, Look: looks.Store | looks.BeliefBand}
	}
	return slicex.Map(layout.Meanings, func(m layout.Meaning) looks.Meaning {
		return looks.Meaning{Sign: samples[m.Kind].Text, Look: samples[m.Kind].Look, Text: m.General()}
	})
}

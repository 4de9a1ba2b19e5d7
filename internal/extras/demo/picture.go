package demo

import (
	"fmt"
	"slices"
	"strings"

	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/x/ansi"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/extras/demo/contest"
)

// The smallest terminal that the live view fits.
const (
	minWidth  = 40
	minHeight = 12
)

// styles are the colours of the live view. The words convey the same without them.
type styles struct {
	title, dim, good, bad, bar lipgloss.Style
}

func newStyles(darkBackground bool) styles {
	color := func(light, dark string) lipgloss.Style {
		return lipgloss.NewStyle().Foreground(lipgloss.LightDark(darkBackground)(lipgloss.Color(light), lipgloss.Color(dark)))
	}
	return styles{
		title: lipgloss.NewStyle().Bold(true),
		dim:   lipgloss.NewStyle().Faint(true),
		good:  color("2", "10"),
		bad:   color("1", "9").Bold(true),
		bar:   color("4", "14"),
	}
}

// picture renders one frame. Its rate covers the time since earlier.
func (l *live) picture(now, earlier contest.Snapshot) string {
	lines := []string{
		l.style.title.Render(ansi.Truncate("lockstep demo · "+l.session.headline(), l.width, "…")),
		l.progress(now),
		l.line("held by", l.session.holder(now)),
		l.lost(now),
	}
	facts := l.session.facts(now, now.RateSince(earlier))
	for _, f := range facts {
		lines = append(lines, l.line(f.name, f.value))
	}
	keys := l.style.dim.Render("q ends it")
	if room := l.height - 1; len(lines) > room {
		lines = lines[:room]
	} else {
		lines = append(lines, l.bars(now.PerWorker, now.Holder, room-len(lines))...)
	}
	return strings.Join(append(lines, keys), "\n")
}

// line renders a figure, cut to the width.
func (l *live) line(name, value string) string {
	return ansi.Truncate(fmt.Sprintf("%-13s %s", name, value), l.width, "…")
}

// progress renders a bar for the elapsed time.
func (l *live) progress(now contest.Snapshot) string {
	text := fmt.Sprintf(" %s of %s", i18n.Duration(now.Elapsed.Round(frame)), i18n.Duration(l.session.Duration))
	width := max(l.width-ansi.StringWidth(text), 1)
	full := int(min(int64(width), int64(width)*int64(now.Elapsed)/int64(l.session.Duration)))
	return l.style.bar.Render(strings.Repeat("█", full)) + strings.Repeat("░", width-full) + text
}

func (l *live) lost(now contest.Snapshot) string {
	text := l.line("lost updates", fmt.Sprint(now.Lost()))
	if now.Lost() > 0 {
		return l.style.bad.Render(text)
	}
	return l.style.good.Render(text)
}

// bars show the grants of each worker, or nothing if there is no room for all.
func (l *live) bars(perWorker []int64, holder, room int) []string {
	if len(perWorker)+1 > room {
		return nil
	}
	most := max(slices.Max(perWorker), 1)
	lines := []string{""}
	for i, n := range perWorker {
		mark := " "
		if i == holder {
			mark = "▸"
		}
		text := fmt.Sprintf(" %d", n)
		width := max(l.width-len("▸worker 000 ")-ansi.StringWidth(text), 1)
		bar := strings.Repeat("█", int(int64(width)*n/most))
		lines = append(lines, ansi.Truncate(fmt.Sprintf("%sworker %-3d ", mark, i+1)+l.style.bar.Render(bar)+text, l.width, "…"))
	}
	return lines
}

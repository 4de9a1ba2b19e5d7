package runview

import (
	"strings"

	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// presentedRows is the height of three steps with space between them.
const presentedRows = 5

// layOutPresentation returns the layout for presenting: three steps, one text, the ruler and the
// command. On a tall screen it stands in the middle.
func (s *stepView) layOutPresentation() (l layout) {
	margin, air := gutter, 1
	if s.plan.hidden {
		margin = 1
	}
	if s.Height < usualScreen {
		air = 0
	}
	top := max(0, s.Height-usualScreen) / 2
	bottom, width := s.Height-1-top, s.Width-margin-1
	rows := len(s.commandLines(width))
	if rows > s.Height/5 { // a part of it would open another moment
		rows = 0
	}
	l.command = cells.NewRect(margin, bottom-air-rows, width, rows)
	l.ruler = cells.NewRect(margin, l.command.Y-air-1, width, 1)

	y := top + air
	if s.step > 0 && !s.atEnd {
		l.head = cells.NewRect(0, y, s.Width, 2)
		steps := cells.NewRect(0, y+2+air, s.Width, min(presentedRows, s.Height/4))
		l.panes[PaneLanes], y = steps, steps.Y+steps.H+air
	}
	if free := l.ruler.Y - y - len(s.mainText(width).lines); free > 1 {
		y++
	}
	l.panes[PaneNarration] = cells.NewRect(margin-1, y, width+paneMargin, l.ruler.Y-y)
	return l
}

// mainText returns the prompt while one is presented, and otherwise the narration.
func (s *stepView) mainText(width int) (c content) {
	if !s.Presenting || len(s.Prompt) == 0 {
		return s.narration(width)
	}
	for _, text := range s.Prompt {
		if text == "" {
			c.lines = append(c.lines, nil)
			continue
		}
		c.lines = append(c.lines, cells.Wrap(cells.Line{{Text: text, Look: looks.Yours}}, width)...)
	}
	return c
}

func (s *stepView) commandLines(width int) (lines []cells.Line) {
	for _, text := range WrapCommand(s.Command, width) {
		lines = append(lines, cells.Wrap(cells.Line{{Text: text}}, width)...)
	}
	return lines
}

// WrapCommand breaks a shell command before its flags, so that it still runs when it is selected on
// the screen and pasted.
func WrapCommand(command string, width int) []string {
	const flag, more = " --", ` \`
	parts := strings.Split(command, flag)
	lines := []string{parts[0]}
	for _, part := range parts[1:] {
		last := &lines[len(lines)-1]
		if quoted := strings.Count(*last, "'")%2 == 1; quoted || cells.Width(*last+flag+part+more) <= width {
			*last += flag + part
			continue
		}
		*last += more
		lines = append(lines, " "+flag+part)
	}
	return lines
}

package demo

import (
	"context"
	"fmt"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/internal/extras/demo/contest"
	"github.com/lockstep-sim/lockstep/tui/terminal"
)

const (
	frame   = 100 * time.Millisecond // between two frames
	history = 10                     // frames over which the current rate is averaged
)

// showLive shows the contest on the terminal until it is over. A key or a
// terminating signal calls stop, which ends the contest and thus the view.
func (s *session) showLive(over <-chan struct{}, stop context.CancelFunc) error {
	caught := terminal.Catch()
	defer caught.Stop()
	model := newLive(s, stop)
	model.signals = caught
	p := tea.NewProgram(model, append(s.program, tea.WithoutSignalHandler())...)
	caught.Handle(p, func(error) { stop() })
	go func() {
		<-over
		p.Send(overMsg{}) // does nothing if the program has ended
	}()
	if _, err := p.Run(); err != nil {
		return fmt.Errorf("show the demo: %w", err)
	}
	return nil
}

type (
	frameMsg struct{} // the next frame is due
	overMsg  struct{} // the contest is over
)

// live is the model of the live view.
type live struct {
	session       *session
	stop          context.CancelFunc
	signals       *terminal.Signals
	style         styles
	width, height int
	past          []contest.Snapshot // the latest is the last; never empty
}

func newLive(s *session, stop context.CancelFunc) *live {
	return &live{
		session: s, stop: stop, style: newStyles(true),
		past: []contest.Snapshot{s.contest.Snapshot()},
	}
}

// Init implements tea.Model.
func (l *live) Init() tea.Cmd { return tea.Batch(nextFrame(), tea.RequestBackgroundColor) }

func nextFrame() tea.Cmd {
	return tea.Tick(frame, func(time.Time) tea.Msg { return frameMsg{} })
}

// Update implements tea.Model.
func (l *live) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	switch msg := msg.(type) {
	case tea.WindowSizeMsg:
		l.width, l.height = msg.Width, msg.Height
	case tea.BackgroundColorMsg:
		l.style = newStyles(msg.IsDark())
	case tea.KeyPressMsg:
		switch msg.String() {
		case "ctrl+c", "q", "esc":
			l.stop()
		case "ctrl+z":
			return l, l.suspend()
		}
	case terminal.SuspendMsg:
		return l, l.suspend()
	case frameMsg:
		l.remember(l.session.contest.Snapshot())
		return l, nextFrame()
	case overMsg:
		return l, tea.Quit
	}
	return l, nil
}

// suspend stops the workers too: they are in the same process, and their leases
// run out meanwhile.
func (l *live) suspend() tea.Cmd {
	if l.signals.NoShell {
		return nil
	}
	return l.signals.Suspend()
}

// remember adds a snapshot and drops the oldest beyond the history.
func (l *live) remember(now contest.Snapshot) {
	l.past = append(l.past, now)
	l.past = l.past[max(0, len(l.past)-history-1):]
}

// View implements tea.Model.
func (l *live) View() tea.View { return tea.View{Content: l.draw(), AltScreen: true} }

func (l *live) draw() string {
	if l.width < minWidth || l.height < minHeight {
		return fmt.Sprintf("The demo needs %d×%d cells.\n", minWidth, minHeight)
	}
	return l.picture(l.past[len(l.past)-1], l.past[0])
}

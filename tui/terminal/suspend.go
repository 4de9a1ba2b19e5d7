package terminal

import (
	"io"

	tea "charm.land/bubbletea/v2"
)

// SuspendMsg reports SIGTSTP. The program should return [Signals.Suspend].
type SuspendMsg struct{}

// ResumedMsg reports that the program has resumed or, with Err, could not be stopped.
type ResumedMsg struct{ Err error }

// Suspend restores the terminal and stops the process until a shell's fg resumes it.
// Do not call it if NoShell is set.
func (s *Signals) Suspend() tea.Cmd {
	return tea.Exec(stopper{s}, func(err error) tea.Msg { return ResumedMsg{err} })
}

// stopper is a tea.ExecCommand that leaves the terminal to the shell.
type stopper struct{ signals *Signals }

func (stopper) SetStdin(io.Reader)  {}
func (stopper) SetStdout(io.Writer) {}
func (stopper) SetStderr(io.Writer) {}

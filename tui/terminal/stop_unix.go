//go:build unix

package terminal

import (
	"fmt"
	"os"
	"os/signal"
	"syscall"

	tea "charm.land/bubbletea/v2"
	"golang.org/x/sys/unix"
)

func (s *Signals) catchJobs() { signal.Notify(s.jobs, syscall.SIGTSTP, syscall.SIGQUIT) }

// release restores the default handling, so terminating signals end the process at once.
func (s *Signals) release() {
	signal.Reset(os.Interrupt, syscall.SIGTERM, syscall.SIGHUP, syscall.SIGTSTP, syscall.SIGQUIT)
}

// handleJob passes a signal of job control on.
func handleJob(program *tea.Program, sig os.Signal) {
	if sig == syscall.SIGTSTP {
		program.Send(SuspendMsg{})
		return
	}
	// The program may hang, so restore the terminal from here, then let the runtime dump the stacks.
	_ = program.ReleaseTerminal() // there is nobody to tell
	signal.Reset(syscall.SIGQUIT)
	_ = syscall.Kill(os.Getpid(), syscall.SIGQUIT)
}

// haveShell reports whether a shell could continue the process. There is none if the
// process is in the session leader's group, as in a container; the system then ignores SIGTSTP.
func haveShell() bool {
	session, err := unix.Getsid(0)
	return err == nil && session != ownGroup() && !signal.Ignored(syscall.SIGTSTP)
}

// Run stops the process group, as the terminal does at ctrl+z, until the process
// is continued in the foreground. It sends SIGSTOP, because the runtime keeps its
// handler for SIGTSTP once that has been caught.
//
// No signal is caught meanwhile: a stopped program must exit without touching the terminal.
func (s stopper) Run() error {
	s.signals.release()
	defer s.signals.catch()
	continued := make(chan os.Signal, 1)
	signal.Notify(continued, syscall.SIGCONT)
	defer signal.Stop(continued)
	for {
		if err := syscall.Kill(0, syscall.SIGSTOP); err != nil {
			return fmt.Errorf("stopping the process group: %w", err)
		}
		<-continued
		if inForeground() {
			return nil
		}
	}
}

// inForeground reports whether the process may use the terminal. A shell's bg
// continues it, too, but keeps the terminal.
func inForeground() bool {
	group, err := unix.IoctlGetInt(int(os.Stdin.Fd()), unix.TIOCGPGRP)
	return err != nil || group == ownGroup()
}

func ownGroup() int {
	group, _ := unix.Getpgid(0) // never fails for the process itself
	return group
}

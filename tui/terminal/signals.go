package terminal

import (
	"context"
	"os"
	"os/signal"
	"sync"
	"syscall"

	tea "charm.land/bubbletea/v2"
)

// Signals handles the signals of a terminal program. Bubble Tea's own handler drops
// terminating signals while the process is stopped, and knows neither SIGHUP nor SIGTSTP.
type Signals struct {
	// NoShell reports that no shell could resume the process after a stop.
	NoShell bool

	ends chan os.Signal // terminating signals
	jobs chan os.Signal // SIGTSTP and SIGQUIT, on Unix

	over     chan struct{} // closed by Stop
	handlers sync.WaitGroup
}

// Catch catches signals until [Signals.Stop], and keeps them for [Signals.Handle].
func Catch() *Signals {
	s := &Signals{
		NoShell: !haveShell(), // catching SIGTSTP would hide that it is ignored
		// A buffer of one suffices, since a repeated signal changes nothing.
		ends: make(chan os.Signal, 1),
		jobs: make(chan os.Signal, 1),
		over: make(chan struct{}),
	}
	s.catch()
	return s
}

func (s *Signals) catch() {
	signal.Notify(s.ends, os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	s.catchJobs()
}

// Handle calls cancel on a terminating signal, and passes job control on to program. Each
// kind has its own goroutine, so that a program that hangs can still be ended.
func (s *Signals) Handle(program *tea.Program, cancel context.CancelCauseFunc) {
	s.handlers.Go(func() {
		select {
		case sig := <-s.ends:
			cancel(endedBy{sig})
		case <-s.over:
		}
	})
	s.handlers.Go(func() {
		for {
			select {
			case sig := <-s.jobs:
				handleJob(program, sig)
			case <-s.over:
				return
			}
		}
	})
}

// Stop ends the handling. The program must have ended before.
func (s *Signals) Stop() {
	signal.Stop(s.ends)
	signal.Stop(s.jobs)
	close(s.over)
	s.handlers.Wait()
}

// endedBy is the cause of a cancellation by a signal.
type endedBy struct{ sig os.Signal }

// Error uses the wording of package os/signal.
func (e endedBy) Error() string { return e.sig.String() + " signal received" }

// Is matches [context.Canceled].
func (e endedBy) Is(target error) bool { return target == context.Canceled }

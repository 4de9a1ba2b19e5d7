// Package cli is the command line: its commands, flags, exit statuses and error messages.
// Each command has one file, which turns arguments into calls of other packages.
// The extras add theirs with [Register]; most exported names are for them.
package cli

import (
	"cmp"
	"context"
	"errors"
	"io"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/tui"
)

// The exit statuses.
const (
	statusOK           = 0   // all is as expected
	statusDiffers      = 1   // an expectation fails, or an invariant breaks unexpectedly
	statusUsage        = 2   // wrong usage, or a file that cannot be read or is invalid
	statusInconclusive = 3   // break --strict has no answer
	statusInterrupted  = 130 // a signal ended the command before it had a result
)

// App holds the streams and the environment that all commands share.
type App struct {
	Language
	In      io.Reader
	Out     *PipeWriter
	ErrOut  io.Writer
	Args    []string // the command line, whose credentials no message may quote
	helpErr error    // from writing a help text, which cobra does not return

	// show opens the terminal interface. Tests replace it.
	show func(context.Context, *catalog.Content, tui.Options) error
	// Terminal reports whether the interface can be shown. Tests replace it.
	Terminal func() bool
}

// Execute runs one command line, given without the name of the program, and returns one
// of the exit statuses in docs/reference/commands.md.
func Execute(args []string, in io.Reader, out, errOut io.Writer) int {
	a := &App{In: in, Out: &PipeWriter{W: out}, ErrOut: errOut, show: tui.Run}
	a.Lang = syllabus.FromEnvironment(os.Getenv)
	a.Terminal = func() bool { return isTerminal(in) && CanRedraw(out) }
	return a.execute(args)
}

// signalEcho is how long further signals count as the first. The program "timeout" sends one to its child and one to
// its process group, which would end lockstep before it has dropped its scratch databases.
const signalEcho = 200 * time.Millisecond

func (a *App) execute(args []string) int {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	// The first signal asks the command to end; a second one ends the process.
	context.AfterFunc(ctx, func() { time.AfterFunc(signalEcho, stop) })
	a.Args = args
	root := a.root()
	if err := refuseCredentials(root, args); err != nil {
		return a.Status(ctx, err)
	}
	root.SetArgs(append([]string{}, args...)) // cobra takes nil for os.Args
	root.SetIn(a.In)
	root.SetOut(a.Out)
	root.SetErr(a.ErrOut)
	return a.Status(ctx, cmp.Or(root.ExecuteContext(ctx), a.helpErr))
}

// Status reports an error and turns it into an exit status.
func (a *App) Status(ctx context.Context, err error) int {
	switch {
	case err == nil:
		return statusOK
	case errors.Is(err, errReported):
		return statusUsage
	case errors.Is(err, context.Canceled):
		if ctx.Err() != nil { // otherwise the interface got the signal and names it
			err = context.Cause(ctx)
		}
		a.Complain(err)
		return statusInterrupted
	}
	a.Complain(err)
	switch {
	case errors.Is(err, ErrDiffers):
		return statusDiffers
	case errors.Is(err, ErrInconclusive):
		return statusInconclusive
	}
	return statusUsage
}

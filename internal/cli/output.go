package cli

import (
	"errors"
	"fmt"
	"io"
	"os"
	"syscall"

	"github.com/charmbracelet/x/term"

	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/tui"
)

// eraseLine erases the line of a terminal, to write it again.
const eraseLine = "\r\x1b[K"

func isTerminal(stream any) bool {
	f, ok := stream.(*os.File)
	return ok && term.IsTerminal(f.Fd())
}

// CanRedraw reports whether w is a terminal that understands escape sequences.
func CanRedraw(w io.Writer) bool { return isTerminal(w) && os.Getenv("TERM") != "dumb" }

// Progress replaces the last line of standard error, if that is a terminal. An empty text erases it.
func (a *App) Progress(text string) {
	if CanRedraw(a.ErrOut) {
		fmt.Fprint(a.ErrOut, eraseLine, text)
	}
}

// PipeWriter drops output without an error once its reader has gone, as in "lockstep lessons | head".
type PipeWriter struct {
	W       io.Writer
	closed  bool
	OnClose func() // optional
	ascii   bool   // replace typographic signs; a write must not end within a character
}

func (s *PipeWriter) Write(p []byte) (int, error) {
	if s.closed {
		return len(p), nil
	}
	text := p
	if s.ascii {
		text = []byte(tui.ASCII(string(p)))
	}
	n, err := s.W.Write(text)
	switch {
	case err == nil:
		return len(p), nil
	case errors.Is(err, syscall.EPIPE) || errors.Is(err, io.ErrClosedPipe):
		s.closed = true
		if s.OnClose != nil {
			s.OnClose()
		}
		return len(p), nil
	}
	return min(n, len(p)), script.FileError("standard output", err)
}

// Printf writes to standard output.
func (a *App) Printf(format string, args ...any) error {
	_, err := fmt.Fprintf(a.Out, format, args...)
	return err
}

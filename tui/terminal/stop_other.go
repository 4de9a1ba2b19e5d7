//go:build !unix

package terminal

import (
	"errors"
	"os"

	tea "charm.land/bubbletea/v2"
)

// These systems have no job control.

func (s *Signals) catchJobs() {}

func handleJob(*tea.Program, os.Signal) {}

func haveShell() bool { return false }

// Run fails.
func (stopper) Run() error { return errors.ErrUnsupported }

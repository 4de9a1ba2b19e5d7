package cli

import (
	"context"
	"time"

	"github.com/spf13/cobra"
)

// grace is how long a command may take to notice a signal.
const grace = 500 * time.Millisecond

// Promptly runs work and returns soon after ctx has ended, even if work is blocked,
// for example on a pipe that nobody reads. The process then exits without it, so
// work must not own the terminal.
func Promptly(ctx context.Context, work func() error) error {
	done := make(chan error, 1)
	go func() { done <- work() }()
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
	}
	select {
	case err := <-done:
		return err
	case <-time.After(grace):
		return ctx.Err()
	}
}

// Interruptible makes a command run [Promptly].
func Interruptible(cmd *cobra.Command) *cobra.Command {
	run := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return Promptly(cmd.Context(), func() error { return run(cmd, args) })
	}
	return cmd
}

package cli

import (
	"context"
	"time"

	"github.com/spf13/cobra"
)

// grace is how long a command may take to notice a signal.
const grace = 500 * time.Millisecond

// promptly runs work and returns soon after ctx has ended, even if work is blocked,
// for example on a pipe that nobody reads. The process then exits without it, so
// work must not own the terminal.
func promptly(ctx context.Context, work func() error) error {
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

// interruptible makes a command run [promptly].
func interruptible(cmd *cobra.Command) *cobra.Command {
	run := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return promptly(cmd.Context(), func() error { return run(cmd, args) })
	}
	return cmd
}

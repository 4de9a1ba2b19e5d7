package kernel

import (
	"context"
	"fmt"
	"regexp"
	"runtime"
	"strings"
	"time"
)

// StallError says that a task did not give control back to the kernel: it
// blocks, or computes for ever, outside the primitives of impl/clock.
type StallError struct {
	Task  string // the task and its process
	After time.Duration
	Place string // the function of this module that it is in, or empty
}

func (e *StallError) Error() string {
	text := fmt.Sprintf("%s has not given control back for %v", e.Task, e.After)
	if e.Place != "" {
		text += ", in " + e.Place
	}
	return text + ": an implementation may block only in a backend call or in a waiting primitive of its clock"
}

// supervise waits for the loop, watching in real time that it makes progress.
func (k *Kernel) supervise(ctx context.Context, done <-chan error) error {
	tick := time.NewTicker(k.limits.Stall / 4)
	defer tick.Stop()
	last, since := k.progress.Load(), time.Now()
	for {
		select {
		case err := <-done:
			return err
		case <-ctx.Done():
			k.aborted.Store(true)
			ctx = context.WithoutCancel(ctx) // now wait for the loop to notice
		case <-tick.C:
			if now := k.progress.Load(); now != last {
				last, since = now, time.Now()
			} else if time.Since(since) >= k.limits.Stall {
				return k.stall(time.Since(since))
			}
		}
	}
}

// stall reports the task that never came back. Its coroutine stays behind: Go
// has no way to end a goroutine from outside.
func (k *Kernel) stall(after time.Duration) error {
	name := "the environment"
	if t := k.last.Load(); t != nil {
		name = fmt.Sprintf("task %s of %s", t.name, t.proc.name)
	}
	k.stalled = &StallError{Task: name, After: after.Round(100 * time.Millisecond), Place: stuckAt()}
	return k.stalled
}

// stuckAt is the innermost function of this module, with its line, on the stack of
// the goroutine that runs a task or, when none does, the loop.
func stuckAt() string {
	buf := make([]byte, 1<<20)
	buf = buf[:runtime.Stack(buf, true)]
	loop := ""
	for g := range strings.SplitSeq(string(buf), "\n\n") {
		frames, _, task := strings.Cut(g, "kernel.(*Task).run(")
		switch {
		case task && !strings.Contains(frames, "[coroutine]"):
			return innermost(frames)
		case strings.Contains(g, "kernel.(*Kernel).loop("):
			loop = innermost(g)
		}
	}
	return loop
}

const module = "github.com/lockstep-sim/lockstep/"

// frame is a function of this module in a stack, and its place.
var frame = regexp.MustCompile(`(?m)^` + module + `(.*)\(.*\)\n\t.*/([^/]+\.go:\d+)`)

func innermost(stack string) string {
	m := frame.FindStringSubmatch(stack)
	if m == nil {
		return ""
	}
	return m[1] + " (" + m[2] + ")"
}

package kernel

import (
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

// Process is a set of tasks that share a clock, and pause or crash together. Clients are
// processes, and so are the nodes of a store, which have a clock but no tasks.
type Process struct {
	k        *Kernel
	name     string
	offset   time.Duration
	wall     time.Duration // how far the time of day is ahead of Now
	drift    float64       // seconds gained per second
	paused   bool
	dead     bool
	deferred []*Event // events that came due during a pause, in order
	waiters  []*Task  // tasks whose wait ends with a context
	resume   *Event
}

// NewProcess adds a process.
func (k *Kernel) NewProcess(name string) *Process {
	p := &Process{k: k, name: name}
	k.processes = append(k.processes, p)
	return p
}

// Name returns the name given to NewProcess.
func (p *Process) Name() string { return p.name }

// Kernel returns the run that the process belongs to.
func (p *Process) Kernel() *Kernel { return p.k }

// Uptime returns the time since the start of the run on the monotonic clock of this process,
// which drifts but never jumps.
func (p *Process) Uptime() time.Duration { return p.local(p.k.now) }

// Clock returns the clock to hand to the code of this process.
func (p *Process) Clock() clock.Clock { return processClock{p} }

// Now returns the time that the clock of this process shows.
func (p *Process) Now() time.Time { return Epoch.Add(p.offset + p.local(p.k.now)) }

// SetOffset sets by how much the clock of this process is ahead.
func (p *Process) SetOffset(d time.Duration) { p.offset = d }

// Jump moves the clock of this process by d, forwards or backwards. What it is
// waiting for is not affected: waits are monotonic.
func (p *Process) Jump(d time.Duration) { p.offset += d }

// JumpWall moves only the time of day, which clock.Wall reads, by d. Deadlines
// and durations stay as they are, as on Go's monotonic clock.
func (p *Process) JumpWall(d time.Duration) { p.wall += d }

// SetDrift makes the clock of this process gain rate seconds per second (a
// negative rate loses). It counts from the start of the run; the usual bound for
// a healthy machine is 200 ppm, 0.0002.
func (p *Process) SetDrift(rate float64) { p.drift = rate }

// Virtual returns the virtual time at which the clock of this process shows t.
func (p *Process) Virtual(t time.Time) Time { return p.toKernel(t.Sub(Epoch) - p.offset) }

func (p *Process) local(t Time) time.Duration {
	if p.drift == 0 {
		return time.Duration(t)
	}
	return time.Duration(float64(t) * (1 + p.drift))
}

func (p *Process) toKernel(d time.Duration) Time {
	if p.drift == 0 {
		return Time(d)
	}
	// A wait that is rounded down to nothing would repeat for ever at one instant.
	t := Time(float64(d) / (1 + p.drift))
	if t == 0 && d > 0 {
		return 1
	}
	return t
}

// After calls f at d from now on the clock of this process, unless it is dead by
// then; if it is paused, when it resumes. f must not wait.
func (p *Process) After(d time.Duration, f func()) *Event {
	return p.k.schedule(p.k.now+p.toKernel(max(d, 0)), p, f)
}

// At is like After, but takes a virtual time, so drift does not apply.
func (p *Process) At(t Time, f func()) *Event { return p.k.schedule(max(t, p.k.now), p, f) }

// Pause stops all tasks and timers of the process for d, as a stop-the-world
// pause or a SIGSTOP does. What becomes due meanwhile happens, in order, at the
// end. A longer pause replaces a shorter one. onResume is called at the end; it
// may be nil.
func (p *Process) Pause(d time.Duration, onResume func()) {
	if p.Dead() {
		return
	}
	if p.paused {
		if p.resume.at >= p.k.now+Time(d) {
			return
		}
		p.k.Cancel(p.resume)
	}
	p.paused = true
	p.resume = p.k.After(d, func() { p.wakeUp(onResume) })
}

// EndPause ends a pause early, without calling its onResume. It does nothing to a running
// process.
func (p *Process) EndPause() {
	if p.paused {
		p.k.Cancel(p.resume)
		p.wakeUp(nil)
	}
}

func (p *Process) wakeUp(onResume func()) {
	p.paused = false
	deferred := p.deferred
	p.deferred = nil
	if p.Dead() {
		return
	}
	if onResume != nil {
		onResume()
	}
	for _, e := range deferred {
		p.k.move(e, p.k.now)
	}
}

// Crash ends the process at once: none of its tasks executes another statement.
func (p *Process) Crash() { p.dead = true }

// Exit ends the process on purpose. Its tasks and timers stop, as in a crash.
func (p *Process) Exit() { p.dead = true }

// Paused reports whether the process is in a pause.
func (p *Process) Paused() bool { return p.paused }

// Dead reports whether the process has crashed or exited.
func (p *Process) Dead() bool { return p.dead }

func (p *Process) isDeferred(e *Event) bool { return slices.Contains(p.deferred, e) }

func (p *Process) forget(t *Task) {
	t.ctx = nil
	if i := slices.Index(p.waiters, t); i >= 0 {
		p.waiters = slices.Delete(p.waiters, i, i+1)
	}
}

// pollContexts wakes the tasks whose context has ended. A context made by
// package context has no synchronous hook for that, and only code of the same
// process cancels it, so looking after each step of the process is enough.
func (p *Process) pollContexts() {
	for _, t := range p.waiters {
		if t.waiting {
			if err := t.ctx.Err(); err != nil {
				t.wake(err)
			}
		}
	}
}

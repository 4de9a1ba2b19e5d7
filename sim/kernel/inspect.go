package kernel

import (
	"cmp"
	"slices"
)

// Mark gives the running task a number above 0, which must be higher than its last. The tasks that it starts are its
// helpers. They inherit the number, and again whenever it or a helper wakes them. That tells the work of a call from
// that in the background, which an earlier call or a helper has started.
func (k *Kernel) Mark(n int) {
	t := k.mustTask("Mark")
	t.mark, t.leads = n, true
}

// Marked returns the running task's number from [Kernel.Mark], or 0.
func (k *Kernel) Marked() int { return k.mustTask("Marked").mark }

// inheritMark is called when a task is started or woken.
func (t *Task) inheritMark(starts bool) {
	from := t.k.current
	if from != nil && from.proc == t.proc && (starts && from.leads || t.mark > 0) {
		t.mark = max(t.mark, from.mark)
	}
}

// Timer describes an event that has yet to run.
type Timer struct {
	At      Time
	Process string // empty for the environment
	Task    bool   // it ends a task's wait, and calls no function
	Overdue bool   // it waits for the end of its process's pause
}

// Timers returns the events that have yet to run, in order, without those of dead processes.
func (k *Kernel) Timers() (timers []Timer) {
	events := slices.Clone(k.queue)
	for _, p := range k.processes {
		events = append(events, p.deferred...)
	}
	slices.SortFunc(events, func(a, b *Event) int { return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.seq, b.seq)) })
	for _, e := range events {
		t := Timer{At: e.at, Task: e.task != nil, Overdue: e.index < 0}
		if e.proc != nil {
			t.Process = e.proc.name
		}
		if e.proc == nil || !e.proc.dead {
			timers = append(timers, t)
		}
	}
	return timers
}

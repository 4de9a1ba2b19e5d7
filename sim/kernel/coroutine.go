package kernel

import "iter"

// coroutine runs one task after another. Every timer is a task, and starting a goroutine
// and growing its stack costs more than most timers do.
type coroutine struct {
	next  func() (ended, ok bool) // continues until the task waits or ends
	stop  func()
	yield func(ended bool) bool

	task *Task
	body func()
}

// assign gives t an idle or new coroutine that will run body.
func (k *Kernel) assign(t *Task, body func()) {
	if last := len(k.idle) - 1; last >= 0 {
		t.co, k.idle = k.idle[last], k.idle[:last]
	} else {
		t.co = &coroutine{}
		t.co.next, t.co.stop = iter.Pull(t.co.serve)
	}
	t.co.task, t.co.body = t, body
}

func (c *coroutine) serve(yield func(bool) bool) {
	c.yield = yield
	growStack(-1)
	for more := true; more; more = yield(true) {
		c.task.run(c.body)
	}
}

// stopIdle ends the coroutines that have no task.
func (k *Kernel) stopIdle() {
	for _, c := range k.idle {
		c.stop()
	}
	k.idle = nil
}

// growStack has a large frame, which makes the runtime enlarge a new stack while that is
// cheap. Otherwise it would copy the stack several times, deep inside a client library.
// A negative i avoids clearing the frame.
//
//go:noinline
func growStack(i int) byte {
	if i < 0 {
		return 0
	}
	var frame [20 << 10]byte
	return frame[i]
}

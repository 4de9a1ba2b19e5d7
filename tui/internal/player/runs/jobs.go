package runs

import (
	"context"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// Slot is a kind of background work. Each has one job at a time.
type Slot int

// The slots.
const (
	SlotRun     Slot = iota // the run to show next
	SlotBeside              // the run to compare with
	SlotAhead               // a run of the route that is not needed yet
	SlotRounds              // the runs of a duel that are not needed yet
	SlotDialog              // whatever the open dialog waits for
	SlotSave                // an own variant that is being saved
	SlotPicture             // the timeline of a board's moves
	slotWatch               // the user's file
	numSlots
)

// Jobs is the background work of the active player. Use it only on the goroutine of the screens.
type Jobs struct {
	app   *screen.App
	slots [numSlots]*job
}

type job struct {
	ctx    context.Context // ends with the job
	cancel context.CancelFunc
	status i18n.Text // set once the job has proved slow
}

// JobMsg brings the result of a job back to the goroutine of the screens.
type JobMsg struct {
	slot Slot
	job  *job
	then func()
}

// NewJobs returns empty slots. Their jobs end with the app's context.
func NewJobs(app *screen.App) *Jobs { return &Jobs{app: app} }

// Start replaces the job of a slot. work runs in the background and must not touch the
// player; the function that it returns may, and is dropped if the job is cancelled.
func (js *Jobs) Start(s Slot, work func(context.Context) (then func())) {
	js.Cancel(s)
	ctx, cancel := context.WithCancel(js.app.Context)
	j := &job{ctx: ctx, cancel: cancel}
	js.slots[s] = j
	js.app.Start(func() tea.Msg {
		defer cancel()
		then := work(ctx)
		if ctx.Err() != nil {
			return nil
		}
		return JobMsg{s, j, func() {
			js.slots[s] = nil
			then()
		}}
	})
}

// After calls then if the slot's current job is still running after a while. The slot must be busy.
func (js *Jobs) After(s Slot, wait time.Duration, then func()) {
	j := js.slots[s]
	js.app.Start(func() tea.Msg {
		if !sleep(j.ctx, wait) {
			return nil
		}
		return JobMsg{s, j, then}
	})
}

// Receive applies a job's result, unless the job has been cancelled or replaced.
func (js *Jobs) Receive(msg JobMsg) {
	if js.slots[msg.slot] == msg.job {
		msg.then()
	}
}

// Busy reports whether a slot has a job.
func (js *Jobs) Busy(s Slot) bool { return js.slots[s] != nil }

// Cancel ends the job of a slot, if it has one.
func (js *Jobs) Cancel(s Slot) {
	if js.Busy(s) {
		js.slots[s].cancel()
		js.slots[s] = nil
	}
}

// CancelAll ends every job.
func (js *Jobs) CancelAll() {
	for s := range numSlots {
		js.Cancel(s)
	}
}

// Status returns the footer's text about a slow job, or "".
func (js *Jobs) Status() string {
	for _, j := range js.slots {
		if j != nil && !j.status.IsZero() {
			return j.status.In(js.app.Lang)
		}
	}
	return ""
}

// sleep reports whether the time passed before ctx ended.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-ctx.Done():
		return false
	}
}

package player

import (
	"context"
	"time"

	tea "github.com/charmbracelet/bubbletea"
)

// slot is a kind of background work. Each has one job at a time.
type slot int

const (
	slotRun    slot = iota // the run to show next
	slotBeside             // the run to compare with
	slotAhead              // a run of the route that is not needed yet
	slotRounds             // the runs of a duel that are not needed yet
	slotDialog             // whatever the open dialog waits for
	slotSave
	slotWatch // the user's file
	numSlots
)

// job is work in the background.
type job struct {
	ctx    context.Context // ends with the job
	cancel context.CancelFunc
	status func() string // set once the job has proved slow
}

// jobMsg brings the result of a job back to the goroutine of the screens.
type jobMsg struct {
	slot slot
	job  *job
	then func()
}

// start replaces the job of a slot. work runs in the background and must not touch the
// player; the function that it returns may, and is dropped if the job is cancelled.
func (p *Player) start(s slot, work func(context.Context) (then func())) {
	p.cancel(s)
	ctx, cancel := context.WithCancel(p.loader.ctx)
	j := &job{ctx: ctx, cancel: cancel}
	p.loader.jobs[s] = j
	p.app.Start(func() tea.Msg {
		defer cancel()
		then := work(ctx)
		if ctx.Err() != nil {
			return nil
		}
		return jobMsg{s, j, func() {
			p.loader.jobs[s] = nil
			then()
		}}
	})
}

// after calls then if the slot's current job is still running after a while.
func (p *Player) after(s slot, wait time.Duration, then func()) {
	j := p.loader.jobs[s]
	p.app.Start(func() tea.Msg {
		if !sleep(j.ctx, wait) {
			return nil
		}
		return jobMsg{s, j, then}
	})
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

func (p *Player) busy(s slot) bool { return p.loader.jobs[s] != nil }

func (p *Player) cancel(s slot) {
	if p.busy(s) {
		p.loader.jobs[s].cancel()
		p.loader.jobs[s] = nil
	}
}

func (p *Player) cancelAll() {
	for s := range numSlots {
		p.cancel(s)
	}
}

// Receive implements [screen.Worker].
func (p *Player) Receive(msg tea.Msg) {
	switch msg := msg.(type) {
	case jobMsg:
		if p.loader.jobs[msg.slot] == msg.job {
			msg.then()
		}
	case tickMsg:
		p.ticked(msg)
	case frameMsg:
		p.nextFrame(msg)
	}
}

// Status implements [screen.Worker].
func (p *Player) Status() string {
	for _, j := range p.loader.jobs {
		if j != nil && j.status != nil {
			return j.status()
		}
	}
	return ""
}

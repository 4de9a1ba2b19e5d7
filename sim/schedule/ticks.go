package schedule

import (
	"context"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/puzzle"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// These troubles suit a board whose [Options.Wait] is shorter than a lease.

// renewals lets the board's time pass, in which A's next renewal fails at once, or is never answered.
type renewals struct{}

func (renewals) moves() []puzzle.Move {
	return []puzzle.Move{
		{Key: puzzle.FailRenewal, Label: i18n.New("and A's renewal fails", "快进，A 续期报错")},
		{Key: puzzle.DropRenewal, Label: i18n.New("and it gets no answer", "快进，A 续期没有回应")},
	}
}

// play first looks for that renewal, because a run must reach each of its faults.
func (renewals) play(ctx context.Context, p *position, key string) (*position, error) {
	calm, err := p.wait(ctx, puzzle.Wait)
	if calm == nil || err != nil {
		return nil, err
	}
	sent := map[string]int{}
	for e := range calm.events {
		if e.Kind != trace.KindSend || e.Actor != puzzle.Clients[0] {
			continue
		}
		command := e.Sent().Name
		sent[command]++
		if e.Op.Purpose == trace.PurposeRenew && time.Duration(e.At) >= p.now {
			return p.freeze(key).strike(ctx, p.Wait, fmt.Sprintf("%s#%d", command, sent[command]))
		}
	}
	return nil, nil
}

func (renewals) faults(p *position) (faults []string) {
	kinds := map[string]string{puzzle.FailRenewal: "break", puzzle.DropRenewal: "drop"}
	for _, s := range p.strikes {
		faults = append(faults, fmt.Sprintf("%s request of %s %s", kinds[s.key], puzzle.Clients[0], s.request))
	}
	return faults
}

// hidden is empty, because a renewal that goes unanswered leaves its timer.
func (renewals) hidden(*position) string { return "" }

// session makes the store end the session in which A holds the lock.
type session struct{}

func (session) moves() []puzzle.Move {
	return []puzzle.Move{{Key: puzzle.EndSession, Label: i18n.New("end A's session", "结束 A 的会话")}}
}

func (session) play(ctx context.Context, p *position, key string) (*position, error) {
	if g := p.standing(0); g == nil || g.kind != inWork || p.struck(key) > 0 {
		return nil, nil
	}
	return p.after(key).strike(ctx, p.Slot, "")
}

func (session) faults(p *position) []string {
	at := p.struck(puzzle.EndSession)
	if at == 0 {
		return nil
	}
	return []string{fmt.Sprintf("expire %s at %v", puzzle.Clients[0], at)}
}

func (session) hidden(p *position) string { return fmt.Sprint(len(p.strikes)) }

package truth

import (
	"slices"
	"strconv"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/extras"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/layout"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

var majorityChecks = map[string]check{
	"proposes":    func(c claim, p []string) bool { return c.proposes() && command(c.copied(trace.KindSend)) == p[0] },
	"copy-sent":   plainly(claim.copiesProposal),
	"copy-logged": plainly(claim.acknowledges),
	"majority-suffices": func(c claim, p []string) bool {
		if !isStage(c.e, trace.CopyAcknowledged) || !c.in(c.Lane, c.e.Actor) {
			return false
		}
		logged := map[string]bool{c.e.Actor: true}
		for _, e := range c.events[:c.e.Step] {
			if isStage(e, trace.CopyLogged) && e.Copy.Msg == c.e.Copy.Msg && slices.Contains(c.e.Copy.Peers, e.Actor) {
				logged[e.Actor] = true
			}
		}
		have := len(logged)
		_, all := c.serversUp(c.e)
		answer := c.copied(trace.KindExec)
		answersNow := answer.Step > c.e.Step && answer.At == c.e.At
		return answersNow && 2*have > all && p[0] == strconv.Itoa(all/2+1) && p[1] == strconv.Itoa(all)
	},
	"too-few-up": func(c claim, p []string) bool {
		up, all := c.serversUp(c.e)
		return p[0] == strconv.Itoa(up) && p[1] == strconv.Itoa(all)
	},
}

func isStage(e *trace.Event, stage trace.CopyStage) bool {
	return e.Copy != nil && e.Copy.Stage == stage
}

// copied returns an event of the request whose copy the sign's step is about, or an empty event.
func (c claim) copied(kind trace.Kind) *trace.Event {
	for _, e := range c.events {
		if e.Kind == kind && e.Msg == c.e.Copy.Msg {
			return e
		}
	}
	return c.events[0]
}

// proposes reports whether a request of the sign's client has reached the server To, which copies it.
func (c claim) proposes() bool {
	if !isStage(c.e, trace.CopySent) {
		return false
	}
	sent := c.copied(trace.KindSend)
	return c.in(c.Lane, sent.Actor) && c.in(c.To, sent.Peer) && sent.Peer == c.e.Actor
}

// passes reports whether a sign leads from one stage of a write in its lane to a later one in the lane To.
func (c claim) passes(from, to trace.CopyStage) bool {
	end := c.eventOf(c.End)
	return isStage(c.e, from) && isStage(end, to) && c.e.Copy.Msg == end.Copy.Msg && end.At > c.e.At &&
		c.in(c.Lane, c.e.Actor) && c.in(c.To, end.Actor) &&
		slices.Contains(c.e.Copy.Peers, end.Actor) && slices.Contains(end.Copy.Peers, c.e.Actor)
}

func (c claim) copiesProposal() bool { return c.passes(trace.CopySent, trace.CopyLogged) }

func (c claim) acknowledges() bool { return c.passes(trace.CopyLogged, trace.CopyAcknowledged) }

// serversUp counts the servers that keep locks, and those of them that run after an event.
func (c claim) serversUp(e *trace.Event) (up, all int) {
	for _, a := range c.after(e).Actors {
		if a.Role != trace.RoleStore {
			continue
		}
		all++
		if a.State != trace.StateCrashed {
			up++
		}
	}
	return up, all
}

// lacksMajority reports whether at most half of the servers run, for as long as the sign lasts.
func (c claim) lacksMajority() bool {
	for step := c.Step; step < c.End; step++ {
		if up, all := c.serversUp(c.eventOf(step)); 2*up > all {
			return false
		}
	}
	return c.Step < c.End
}

func TestRules_plantedLiesAboutMajority(t *testing.T) {
	activities, err := extras.Content(nil).Activities(t.Context(), "zookeeper/09-minority")
	if err != nil {
		t.Fatal(err)
	}
	attack := activities.Attack()
	rec := attack.Positions[attack.Shown].Recording
	r := runOf(t, rec, timeline.New(rec.Trace))
	for name, c := range map[string]struct {
		style layout.Style // the lie replaces its first sign
		lie   lie
	}{
		"otherCommand":      {layout.StyleProposal, claiming("proposes", "DELETE")},
		"otherServer":       {layout.StyleProposal, otherTarget},
		"otherReceiver":     {layout.StyleProposalCopy, otherTarget},
		"copyAsReply":       {layout.StyleProposalCopy, restyled(layout.StyleAcknowledgement)},
		"otherAcknowledger": {layout.StyleAcknowledgement, otherLane},
		"otherCount":        {layout.StyleAccepted, claiming("majority-suffices", 3, 3)},
		"longOutage":        {layout.StyleOutage, longer},
		"otherSurvivors":    {layout.StyleOutage, claiming("too-few-up", 0, 3)},
	} {
		t.Run(name, func(t *testing.T) {
			signs := signsOf(r.Scene)
			i := slices.IndexFunc(signs, func(s layout.Sign) bool { return s.Style == c.style })
			if i < 0 {
				t.Fatalf("the picture has no sign %s", c.style)
			}
			c.lie(&signs[i])
			if len(evidenceOf(r).lies(signs)) == 0 {
				t.Error("the lie went unnoticed")
			}
		})
	}
}

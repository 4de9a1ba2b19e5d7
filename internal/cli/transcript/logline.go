package transcript

import (
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// logLine describes a step in the released form of lockstep run, with its whole request.
func (t *transcript) logLine(e *trace.Event) string {
	switch e.Kind {
	case trace.KindCall:
		return t.format(begins, e.Actor, e.Text)
	case trace.KindReturn:
		return t.format(labelled, e.Actor, t.fact(e.Fact, e.Text)) + t.returned(e)
	case trace.KindSend:
		return t.format(sends, e.Actor, e.Peer, e.Text) + source(e)
	case trace.KindExec:
		return t.format(executes, e.Actor, e.Peer, e.Text, e.Reply)
	case trace.KindReceive:
		return t.received(e)
	case trace.KindPush:
		return t.format(pushes, e.Actor, e.Peer, t.fact(e.Fact, e.Text))
	case trace.KindLost, trace.KindResend:
		return t.format(inTransit, e.Actor, e.Peer, t.fact(e.Fact, e.Text))
	case trace.KindFault:
		if e.Actor == "" { // it affects several actors
			return t.format(groupFault, t.fact(e.Fact, e.Text))
		}
		return t.format(faultAt, e.Actor, t.fact(e.Fact, e.Text))
	}
	if e.Actor == "" {
		return t.fact(e.Fact, e.Text)
	}
	return t.format(labelled, e.Actor, t.fact(e.Fact, e.Text))
}

// returned formats the error that an action returned, if any.
func (t *transcript) returned(e *trace.Event) string {
	if e.Reply == "" {
		return ""
	}
	return t.format(inParentheses, e.Reply)
}

func (t *transcript) received(e *trace.Event) string {
	if e.Reply == "" {
		return t.format(getsMessage, e.Actor, e.Peer, t.fact(e.Fact, e.Text))
	}
	return t.format(getsAnswer, e.Actor, e.Peer, e.Sent().Name, e.Reply)
}

// source formats the line of impl/ that sent a message, if known.
func source(e *trace.Event) string {
	if e.Source.File == "" {
		return ""
	}
	return "  [" + e.Source.String() + "]"
}

package transcript

import (
	"github.com/lockstep-sim/lockstep/lessons/engine/view/sentence"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// logLine describes a step in the released form of lockstep run, with its whole request.
func (t *transcript) logLine(e *trace.Event) string {
	fact, reply := t.fact(e.Fact, e.Text), sentence.Reply(e)
	switch e.Kind {
	case trace.KindCall:
		return t.format("%s begins: %s", "%s 开始：%s", e.Actor, e.Text) + t.variable(e.Tested)
	case trace.KindReturn:
		if e.Reply != "" { // the error of the action
			fact += inParentheses.Format(t.opts.Lang, e.Reply)
		}
		for _, v := range e.AllKept() {
			fact += t.variable(&v)
		}
	case trace.KindSend:
		return t.format("%s sends to %s: %s", "%s 发给 %s：%s", e.Actor, e.Peer, e.Text) + source(e)
	case trace.KindExec:
		return t.format("%s executes for %s: %s; answer: %s", "%s 执行 %s 的请求：%s；返回：%s", e.Actor, e.Peer, e.Text, reply)
	case trace.KindReceive:
		if e.Reply == "" {
			return t.format("%s gets from %s: %s", "%s 收到 %s 发来的：%s", e.Actor, e.Peer, fact)
		}
		return t.format("%s gets from %s the answer to %s: %s",
			"%s 收到 %s 对 %s 的响应：%s", e.Actor, e.Peer, e.Sent().Name, reply)
	case trace.KindPush:
		return t.format("%s sends to %s unasked: %s", "%s 推送给 %s：%s", e.Actor, e.Peer, fact)
	case trace.KindLost, trace.KindResend:
		return t.format("From %s to %s: %s", "从 %s 到 %s：%s", e.Actor, e.Peer, fact)
	case trace.KindFault:
		if e.Actor == "" { // it affects several actors
			return t.format("Fault: %s", "故障：%s", fact)
		}
		return t.format("Fault at %s: %s", "故障，%s：%s", e.Actor, fact)
	}
	if e.Actor == "" {
		return fact
	}
	return labelled.Format(t.opts.Lang, e.Actor, fact)
}

// variable formats a variable with its value, or returns "" for nil.
func (t *transcript) variable(v *trace.Variable) string {
	if v == nil {
		return ""
	}
	return t.format("; %s is %s", "；%s 是 %s", v.Name, v.Value)
}

// source formats the line of impl/ that sent a message, if known.
func source(e *trace.Event) string {
	if e.Source.File == "" {
		return ""
	}
	return "  [" + e.Source.String() + "]"
}

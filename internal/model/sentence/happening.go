package sentence

import (
	"cmp"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

func (t *teller) happening() string {
	e := t.e
	text := t.words(e.Fact, e.Text)
	switch {
	case e.Kind == trace.KindCall:
		return t.say(starts, e.Actor, text)
	case e.Peer == "":
	case e.Kind == trace.KindSend:
		return t.say(sends, e.Actor, e.Peer, text)
	case e.Kind == trace.KindPush:
		return t.say(notifies, e.Actor, e.Peer, text)
	case e.Kind == trace.KindExec && e.Reply != "":
		return t.say(answers, e.Actor, e.Peer, text, e.Reply)
	case e.Kind == trace.KindReceive && e.Wake:
		return t.say(wakes, e.Actor, e.Peer, cmp.Or(e.Reply, text))
	case e.Kind == trace.KindReceive:
		return t.say(receives, e.Actor, e.Peer, cmp.Or(e.Reply, text))
	case e.Kind == trace.KindLost, e.Kind == trace.KindResend:
		return t.say(between, e.Actor, e.Peer, text)
	}
	switch sentence := e.Fact.Or(e.Text).ForReaders().Sentence(string(t.lang), e.Actor); {
	case sentence != "" && t.phrase == nil:
		return sentence
	case e.Actor == "":
		return text + t.say(fullStop)
	}
	return t.say(atActor, e.Actor, text)
}

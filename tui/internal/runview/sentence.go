package runview

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// sentence says what happens in a step and what follows from it, with nothing abbreviated.
func (s *stepView) sentence(e *trace.Event) string {
	parts := []string{s.happening(e)}
	if took := s.timeline.UnderWay(e.Step); took >= longGap && e.Kind != trace.KindLost {
		parts = append(parts, s.trf(sentAgo, time.Duration(took)))
	}
	parts = append(parts, s.ownerSentences(e)...)
	mistaken := s.timeline.Contradictions(e.Step)
	for _, actor := range mistaken[:min(len(mistaken), maxNamed)] {
		parts = append(parts, s.contradiction(e, actor))
	}
	return strings.Join(parts, s.sentenceGap())
}

// sentenceGap returns the space between two sentences.
func (s *stepView) sentenceGap() string {
	if s.Lang == i18n.Chinese {
		return ""
	}
	return " "
}

func (s *stepView) happening(e *trace.Event) string {
	text := s.phrase(e.Fact, e.Text)
	switch {
	case e.Peer == "":
	case e.Kind == trace.KindSend:
		return s.trf(sends, e.Actor, e.Peer, text)
	case e.Kind == trace.KindPush:
		return s.trf(notifies, e.Actor, e.Peer, text)
	case e.Kind == trace.KindExec && e.Reply != "":
		return s.trf(answers, e.Actor, e.Peer, text, strings.TrimSuffix(s.reply(e), "."))
	case e.Kind == trace.KindReceive && e.Wake:
		return s.trf(wakes, e.Actor, e.Peer, cmp.Or(e.Reply, text))
	case e.Kind == trace.KindReceive:
		return s.trf(receives, e.Actor, e.Peer, strings.TrimSuffix(cmp.Or(s.reply(e), text), "."))
	case e.Kind == trace.KindLost, e.Kind == trace.KindResend:
		return s.trf(between, e.Actor, e.Peer, text)
	}
	return s.incidentSentence(e, text)
}

// incidentSentence words a step without a message, given the event's translated text.
func (s *stepView) incidentSentence(e *trace.Event, text string) string {
	if forms, separator := s.incident(e); e.Actor != "" && separator != s.tr(txt.Colon) {
		return e.Actor + separator + forms[0] + s.grantDetails(e) + s.tr(fullStop)
	}
	switch sentence := e.Fact.Or(e.Text).ForReaders().Sentence(string(s.Lang), e.Actor); {
	case sentence != "" && s.Run.Text(s.Lang).Phrase == nil:
		return sentence
	case e.Actor == "", namesItself(e):
		return text + s.tr(fullStop)
	default:
		return s.trf(atActor, e.Actor, s.what(e))
	}
}

// grantDetails returns the token and the deadline of the grant that an action ends with, if any.
func (s *stepView) grantDetails(e *trace.Event) (text string) {
	actor, known := s.timeline.Actor(e.Actor)
	if !known || !strings.HasPrefix(e.Fact.ID(), "granted") {
		return ""
	}
	if args := e.Fact.Args(); strings.HasPrefix(e.Fact.ID(), "granted-token") && len(args) > 2 {
		text = s.trf(withToken, args[2].String())
	}
	if l, expires := s.timeline.Lease(e.Step, actor); expires {
		text += s.trf(goodUntil, time.Duration(l.Until))
	}
	return text
}

// ownerSentences says who owns a lock after a step that changes it, or fails to.
func (s *stepView) ownerSentences(e *trace.Event) (sentences []string) {
	for _, c := range s.timeline.OwnerChanges(e.Step) {
		lock := s.tr(theLock)
		if len(s.timeline.Locks) > 1 {
			lock = c.Lock
		}
		switch v := c.Tally; {
		case v.Silent():
		case len(v.Owners) > 0:
			sentences = append(sentences, s.trf(nowOwned, lock, some(v.Owners)))
		case len(v.Votes) > 0:
			sentences = append(sentences, s.tr(nowNoMajority))
		default:
			sentences = append(sentences, s.trf(nowFree, lock))
		}
	}
	owners := s.timeline.Tally(e.Step).Owners
	if sentences == nil && e.Kind == trace.KindExec && len(s.timeline.Locks) == 1 && len(owners) > 0 &&
		!slices.Contains(owners, e.Peer) && slices.Contains(s.timeline.Stores, e.Actor) {
		sentences = append(sentences, s.trf(stillOwned, some(owners)))
	}
	return sentences
}

// contradiction explains how a client's belief begins to contradict the stores.
func (s *stepView) contradiction(e *trace.Event, actor int) string {
	name := s.Run.name(actor)
	works := s.timeline.State(e.Step, actor).Holder == timeline.HolderUnleased
	switch {
	case works && slices.Contains(s.timeline.Tally(e.Step).Owners, name):
		return s.trf(worksOnEarly, name)
	case works:
		return s.trf(worksOn, name)
	case s.timeline.Superseded(e.Step, actor):
		lease, _ := s.timeline.Lease(e.Step, actor)
		return s.trf(reliesOnOld, name, lease.Grant, s.timeline.Tally(e.Step).Grant)
	case timeline.Granted(e, name):
		return s.trf(wrongAtOnce, name)
	}
	return s.trf(stillThinks, name)
}

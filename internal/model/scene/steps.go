package scene

import (
	"cmp"
	"fmt"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/sentence"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// stepsOf returns the steps without their headlines.
func stepsOf(x *index, about topic, flights []int) Steps {
	steps, requests := make(Steps, len(x.events)), requestsOf(x, about)
	for i, e := range x.events {
		s := Step{
			Event: e.Step, At: millis(e.At), Kind: e.Kind, Lane: x.laneOf(e.Actor), Peer: x.laneOf(e.Peer),
			Text: messageText(e), Gist: gist(about, e),
			Flight: flights[i], Request: requests[i],
		}
		if e.Kind == trace.KindFault || x.tl.Role(e.Actor) == trace.RoleMonitor {
			s.Label = factLabel(e)
		}
		if e.Step > 0 && e.Kind != KindEnd {
			s.Sentence = i18n.Of(func(lang i18n.Lang) string { return clip(sentence.Of(x.tl, e.Step, lang, nil)) })
			id := x.tl.StepID(e.Step)
			s.ID = clip(fmt.Sprintf("%d%s %s", id.Earlier, id.Kind, id.Actor))
		}
		if e.Kind != trace.KindReturn {
			s.Reply = replyText(e)
		} else if forms, _ := sentence.Label(x.tl, e.Step, i18n.Chinese); len(forms) > 0 {
			s.Text.Zh = clip(forms[0]) // its fact has the script's English verb
		}
		for _, name := range []string{e.Peer, e.Actor} {
			if lane, own := x.ownLane(name); lane != None && !own {
				s.Member = Plain(name)
			}
		}
		steps[i] = s
	}
	return steps
}

// messageText returns an event's text, or the store's gist of it.
func messageText(e *trace.Event) i18n.Text {
	text := phrase(e.Fact, cmp.Or(e.Gist, e.Text))
	if e.Kind == trace.KindCall { // a script's words are English
		text.Zh = script(e.Text).Zh
	}
	return text
}

func replyText(e *trace.Event) i18n.Text { return clipf("%s", "%s", sentence.Reply(e)) }

func stopsOf(x *index, rec *catalog.Recording) (stops []Stop) {
	for _, event := range x.tl.Stops {
		if event > 0 {
			marks := x.tl.MarksOn(event)
			names := slicex.Map(marks, func(m trace.Mark) string { return m.Name })
			stops = append(stops, Stop{x.stepOf(event), names, catalog.IsAside(rec, marks)})
		}
	}
	return stops
}

package runview

import (
	"strconv"

	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// drawDetail writes the current step in full, as far as the area allows.
func (s *stepView) drawDetail(a cells.Area) {
	for y, line := range cells.WrapRows(s.detail(), a.Width()-2, a.Height()) {
		a.PutLine(1, y, line.Fit(a.Width()-2, s.Sign.Ellipsis))
	}
}

// detail returns the current step as the trace records it.
func (s *stepView) detail() cells.Line {
	e := s.event()
	if e == nil {
		return cells.Line{{Text: s.tr(txt.BeforeFirst), Look: looks.Dim}}
	}
	if s.atEnd {
		return cells.Line{{Text: s.tr(txt.AfterLast), Look: looks.Dim}}
	}
	l := cells.Line{{Text: strconv.Itoa(e.Step) + " ", Look: looks.Dim}}
	return append(l, s.who(e), cells.Span{Text: s.what(e)})
}

// who names an event's actor and, for a message, its direction and peer.
func (s *stepView) who(e *trace.Event) cells.Span {
	text := e.Actor
	switch e.Kind {
	case trace.KindSend, trace.KindPush, trace.KindLost, trace.KindResend:
		text += " " + s.Sign.To + " " + e.Peer
	case trace.KindReceive:
		text += " " + s.Sign.From + " " + e.Peer
	case trace.KindExec:
		if e.Peer != "" {
			text += " (" + e.Peer + ")"
		}
	}
	if text != "" {
		text += s.tr(txt.Colon)
	}
	return cells.Span{Text: text, Look: looks.Title}
}

// what returns an event's text and reply.
func (s *stepView) what(e *trace.Event) string {
	text := s.phrase(e.Fact, e.Text)
	if e.Reply != "" {
		if text == "" {
			return e.Reply
		}
		text += " " + s.Sign.To + " " + e.Reply
	}
	return text
}

package interview

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/lessonid"
	"github.com/lockstep-sim/lockstep/internal/model/drill"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

func (r *round) Draw(area cells.Area) {
	lang := r.app.Lang
	position, short := drill.QuestionOf.Format(lang, r.at+1, len(r.turns)), drill.TickedOf.Format(lang, r.at+1, len(r.turns))
	if !r.isMock() {
		r.sheet().draw(area, title, position, short)
		return
	}
	clock := r.app.Theme.Sign.Separator + drill.Clock.Format(lang, r.minutes(), drill.MockMinutes)
	r.sheet().draw(area, drill.MockTitle, position+clock, short+clock, short)
}

// sheet lays out the question, the current part of the card, and the earlier parts that fit.
func (r *round) sheet() (s *sheet) {
	c, parts := r.card(), r.parts()
	for from := range parts {
		s = &sheet{app: r.app, width: r.app.TextWidth(), chosen: r.turn().at, scroll: r.scroll}
		s.text(c.Subject+r.app.Theme.Sign.Separator+c.Level, looks.Dim)
		s.text(c.Question, looks.Title)
		for _, add := range parts[from:] {
			s.blank()
			add(s)
		}
		if len(s.lines) <= r.app.TextRows() {
			break
		}
	}
	return s
}

// parts returns what the card has revealed, in order.
func (r *round) parts() []func(*sheet) {
	at := r.turn().phase().kind
	switch {
	case at == question:
		return []func(*sheet){r.addPrompt}
	case at == code:
		return []func(*sheet){r.addCode}
	case at < code:
		return []func(*sheet){r.addStep}
	}
	parts := []func(*sheet){r.addPoints}
	if at >= modelAnswer && r.card().Answer != "" {
		parts = append(parts, r.addAnswer)
	}
	if at >= followQuestion {
		parts = append(parts, r.addFollowUps)
	}
	return parts
}

// index returns the position of a phase in the card. It is also the ID of the phase's item.
func (r *round) index(k kind, n int) int { return slices.Index(r.turn().phases, phase{k, n}) }

func (r *round) addPrompt(s *sheet) {
	prompt := drill.SayIt.In(r.app.Lang)
	if c := r.card(); c.Code != "" {
		prompt = drill.WriteIt.In(r.app.Lang)
	} else if len(c.Steps) > 0 {
		prompt = drill.StepByStep.Format(r.app.Lang, len(c.Steps))
	}
	s.text(prompt, looks.Dim)
	s.end(0)
}

func (r *round) addStep(s *sheet) {
	t, steps := r.turn(), r.card().Steps
	step := steps[t.phase().n]
	s.text(drill.StepOf.Format(r.app.Lang, t.phase().n+1, len(steps)), looks.Dim)
	s.item(t.at, cells.Span{}, step.Question, "")
	if t.phase().kind == stepAnswer {
		s.blank()
		s.detail(step.Answer, lessonid.Short(step.Lesson))
	}
}

func (r *round) addCode(s *sheet) {
	s.prose(nil, r.card().Code)
	s.end(r.index(code, 0))
}

// addPoints adds the points, below the code that they are about.
func (r *round) addPoints(s *sheet) {
	t, c, heading := r.turn(), r.card(), drill.DidMention
	if c.Code != "" {
		r.addCode(s)
		s.blank()
		heading = drill.CheckCode
	}
	s.text(heading.In(r.app.Lang), looks.Dim)
	s.remark(drill.TickedOf.Format(r.app.Lang, len(t.ticked), len(c.Points)))
	sign := r.app.Theme.Sign.Yes
	if r.app.Theme.ASCII { // "ok" is too wide for a box
		sign = "x"
	}
	for i, text := range c.Points {
		box := cells.Span{Text: "[ ] "}
		if t.ticked[i] {
			box = cells.Span{Text: "[" + sign + "] ", Look: looks.Good}
		}
		s.item(r.index(point, i), box, text, "")
	}
}

func (r *round) addAnswer(s *sheet) {
	s.text(drill.ModelAnswer.In(r.app.Lang), looks.Dim)
	s.item(r.index(modelAnswer, 0), cells.Span{}, r.card().Answer, "")
}

// addFollowUps adds the follow-ups that have been asked, and after the last answer the run.
func (r *round) addFollowUps(s *sheet) {
	t, c := r.turn(), r.card()
	s.text(drill.FollowUps.In(r.app.Lang), looks.Dim)
	for i, f := range c.FollowUps {
		asked := r.index(followQuestion, i)
		if t.at == asked {
			s.item(asked, cells.Span{}, "**"+f.Question+"**", "")
			return
		}
		s.item(asked+1, cells.Span{}, "**"+f.Question+"**", "")
		s.detail(f.Answer, lessonid.Short(f.Lesson))
		s.blank()
		if t.at == asked+1 && i+1 < len(c.FollowUps) {
			return
		}
	}
	s.text(drill.SeeItHappen.In(r.app.Lang), looks.Dim)
	s.item(r.index(sight, 0), cells.Span{}, c.See.Text, lessonid.Short(c.See.Lesson))
}

package interview

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/lessonid"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/drill"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

func (r *round) Draw(area cells.Area) {
	lang := r.app.Lang
	position, short := drill.QuestionOf.Format(lang, r.at+1, len(r.turns)), drill.CountOf.Format(lang, r.at+1, len(r.turns))
	r.sheet().draw(area, title, position, short)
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
func (r *round) parts() (parts []func(*sheet)) {
	at, c := r.turn().passage(), r.card()
	switch at.kind {
	case question:
		return append(parts, r.addPrompt)
	case code:
		return append(parts, r.addCode)
	}
	if at.kind >= points {
		parts = append(parts, r.addPoints)
	}
	if at.kind >= modelAnswer && c.Answer != "" {
		parts = append(parts, r.addAnswer)
	}
	if at.kind >= followQuestion {
		parts = append(parts, r.addFollowUps)
	}
	return parts
}

// index returns the position of a passage in the card. It is also the ID of the passage's item.
func (r *round) index(k kind, n int) int { return slices.Index(r.turn().passages, passage{k, n}) }

func (r *round) addPrompt(s *sheet) {
	prompt := drill.SayIt.In(r.app.Lang)
	if r.card().Code != "" {
		prompt = drill.WriteIt.In(r.app.Lang)
	}
	s.text(prompt, looks.Dim)
	s.end(0)
	if r.card().Code != "" && r.app.Library.OffersOwn() {
		s.blank()
		s.prose(nil, catalog.Invitation.In(r.app.Lang))
	}
}

// addAsked adds a follow-up that is asked in a passage, and after that passage its answer.
func (r *round) addAsked(s *sheet, f catalog.FollowUp, asked int) {
	s.item(min(r.turn().at, asked+1), cells.Span{}, "**"+f.Question+"**", "")
	if r.turn().at > asked {
		s.detail(f.Answer, lessonid.Short(f.Lesson))
	}
}

func (r *round) addCode(s *sheet) {
	s.end(r.index(code, 0))
	s.prose(nil, r.card().Code)
	s.extend()
}

// The first column of the numbers that score a card, and the cells of each.
const numbersColumn, numberWidth = 3, 4

// addPoints adds the points below the code that they are about, and the numbers that score them.
func (r *round) addPoints(s *sheet) {
	t, c, prompt := r.turn(), r.card(), pressOne
	if c.Code != "" {
		r.addCode(s)
		prompt = drill.CheckCode // a heading would push the longest code off 24 rows
	} else {
		s.text(drill.DidMention.In(r.app.Lang), looks.Dim)
	}
	s.prose(nil, "- "+strings.Join(c.Points, "\n- "))
	numbers, said := cells.Span{Look: looks.Yours}, prompt.In(r.app.Lang)
	for n := range len(c.Points) + 1 {
		numbers.Text += fmt.Sprintf("[%d] ", n)
	}
	if t.scored {
		numbers.Look, said = looks.Dim, drill.CountOf.Format(r.app.Lang, t.score, len(c.Points))
	}
	s.item(r.index(points, 0), numbers, said, "")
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
		r.addAsked(s, f, asked)
		if t.at == asked || t.at == asked+1 && i+1 < len(c.FollowUps) {
			return
		}
		s.blank()
	}
	s.text(drill.SeeItHappen.In(r.app.Lang), looks.Dim)
	s.item(r.index(sight, 0), cells.Span{}, c.See.Text, lessonid.Short(c.See.Lesson))
}

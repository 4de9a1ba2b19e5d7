// Package slides writes the pages of a workshop (the deck and the sheets to print) and those of an
// interview. Their pictures and answers come from recorded runs.
package slides

import (
	"context"
	"fmt"

	"github.com/lockstep-sim/lockstep/internal/web/runpage"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/scene"
)

// Files returns deck.html, and then handout.html, worksheet.html, quiz.html, lab.html and setup.html unless they
// would be empty.
// The same session gives the same bytes. It fails if a run is too large to draw.
func Files(ctx context.Context, s *agenda.Training) ([]File, error) {
	t, err := prepare(ctx, s)
	if err != nil {
		return nil, err
	}
	paper := sharedStyle() + runpage.Styles(assets, "css/paper.css")
	screen := sharedStyle() + runpage.Styles(assets, "css/deck.css", "css/slides.css", "css/duel.css", "css/speaker.css") + gameStyle()
	documents := []document{{"deck", t.slides(), screen, runpage.Bundle(assets, "js/main.js")}}
	if h := t.handout(); h != nil {
		documents = append(documents, document{"handout", h, paper, ""})
	}
	if tasks := t.tasksOf(agenda.Room); len(tasks) > 0 {
		documents = append(documents, document{"worksheet", tasks, paper, ""})
	}
	if tasks := t.tasksOf(agenda.Quiz); len(tasks) > 0 {
		documents = append(documents, document{"quiz", tasks, paper, ""})
	}
	if s.LabSheet != "" {
		documents = append(documents, document{"lab", s.LabSheet, paper, ""}, document{"setup", s.Setup, paper, ""})
	}
	set := documentSet{lang: t.Lang, title: t.Title, minutes: t.Minutes}
	return set.render(ctx, []string{"html/deck.html", "html/duel.html", "html/handouts.html"}, documents)
}

// training is a session whose runs are ready to be drawn.
type training struct {
	*agenda.Training
	parts []part
}

type part struct {
	*agenda.Part
	runs       []*run  // of a lesson
	tasks      []task  // of an exercise or a quiz
	duelSlides []slide // of a lesson with a duel
	game       *game   // of a puzzle
	attack     *run    // of a duel: the run that wins
}

func prepare(ctx context.Context, s *agenda.Training) (*training, error) {
	t, numbers := &training{Training: s}, map[agenda.Kind]int{}
	for i := range s.Parts {
		p := part{Part: &s.Parts[i]}
		if err := t.draw(&p, numbers[p.Kind]); err != nil {
			return nil, fmt.Errorf("%s: %w", scene.Clean(p.Title), err)
		}
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		numbers[p.Kind] += len(p.tasks)
		t.parts = append(t.parts, p)
	}
	return t, nil
}

// draw prepares the runs of a part. asked is the number of tasks in earlier parts of its kind.
func (t *training) draw(p *part, asked int) (err error) {
	p.runs, p.tasks = make([]*run, len(p.Runs)), make([]task, len(p.Questions))
	for i, shown := range p.Runs {
		if p.runs[i], err = newRun(shown, t.Lang); err != nil {
			return err
		}
	}
	for i, q := range p.Questions {
		if p.tasks[i], err = newTask(q, asked+i+1, t.Lang); err != nil {
			return err
		}
	}
	if p.Puzzle != nil {
		if p.game, err = roomGame(p.Puzzle, t.Lang); err != nil {
			return err
		}
	}
	if p.Duel != nil {
		return t.drawDuel(p)
	}
	return nil
}

package planner

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/library"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

// quoteFileName puts quotes around a path that only seems to begin with the word "puzzle", because a file such as
// "puzzle one.scn" lies beside the plan.
func quoteFileName(plan, subject string) string {
	m := filePath.FindStringSubmatch(subject)
	if m == nil || !kindWord.MatchString(subject) || !strings.HasPrefix(subject, m[1]) {
		return subject
	}
	if _, err := os.Stat(filepath.Join(filepath.Dir(plan), m[1])); err != nil {
		return subject
	}
	return `"` + m[1] + `"` + subject[len(m[1]):]
}

// activities returns those of a lesson, a file or an incident that has a puzzle, and its title.
func (s *shelf) activities(ctx context.Context, src source) (_ *catalog.Activities, title string, err error) {
	if src.origin == fromLesson {
		m, err := s.lessons.Activities(ctx, src.name)
		return m, s.chapters.Find(src.name).Title, err
	}
	in, err := s.load(src)
	if err != nil {
		return nil, "", err
	}
	sc := in.Scenario
	if !sc.IsPuzzle() && src.origin == fromIncident {
		return nil, "", fmt.Errorf(`%s has no puzzle: to show its run, remove the word "puzzle"`, src.name)
	}
	if !sc.IsPuzzle() {
		return nil, "", fmt.Errorf(`%s has no puzzle: add the lines "puzzle goal RULE: TEXT" and "puzzle moves: freeze" to it`, src.name)
	}
	if m := s.solved[src.name]; m != nil {
		return m, sc.Title, nil
	}
	lib := library.New(sc)
	lib.PuzzleCache = s.solver.Cache
	solution, err := lib.Solve(s.databaseFor(ctx, src.name, sc), s.solver)
	if err != nil {
		return nil, "", err
	}
	if solution.NotOnServer != nil {
		s.notice(solution.NotOnServer.Error())
	}
	m, err := lib.Activities(ctx, sc.ID)
	if err == nil {
		s.solved[src.name] = m
	}
	return m, sc.Title, err
}

// addOwnTexts gives a board of a user's puzzle the cause of its shortest win, and the file's other patches.
func addOwnTexts(p *agenda.Puzzle, m *catalog.Activities, board int, lang i18n.Lang) {
	win := m.Rounds[catalog.WinRound]
	if board > 0 {
		win = m.Rounds[m.Patches[board-1].LastRound()]
	}
	p.Why, p.Unexplained = inShortestWin.Format(lang, win.Cause), win.Cause.IsZero()
	if p.Unexplained {
		p.Why = paragraphs(onlyTheOrder.In(lang), p.Win)
	}
	var fixes []string
	for i, patch := range m.Patches {
		if i+1 == board {
			continue
		}
		heading := "**" + patchTitle(patch).In(lang) + "**"
		fixes = append(fixes, heading, m.Puzzle.Boards[i+1].Verdict.In(lang), asDiff(patch.Lines))
	}
	if m.RightPatch() >= 0 {
		fixes = append(fixes, m.Puzzle.LeftOut.In(lang))
	}
	p.Fix = cmp.Or(paragraphs(fixes...), noOwnFix.In(lang))
}

var inShortestWin = i18n.New("In the shortest win: %s", "最短的走法里：%s")

var onlyTheOrder = i18n.New("lockstep cannot name the cause. The rule breaks in this order:", "lockstep 说不出具体原因。按下面的顺序，规则会被违反：")

var noOwnFix = i18n.New("The file has no fix. Add yours as a variant, and the search will attack it.",
	"文件里还没有改法。把你的改法写成一个 variant，搜索会替你检验它。")

package planner

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/library"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/prose"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/scene"
	"github.com/lockstep-sim/lockstep/sim/schedule/puzzle"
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
		if change := unseenChange(m.Patches[board-1].Lines, p.Boards[0]); !change.IsZero() {
			p.Rules = puzzlePrecaution.With(p.Rules, change)
		}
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

// unseenChange returns Markdown with the lines of a patch that its board does not show at the start, such as an index,
// a parameter, or a step that "puzzle say" has renamed.
func unseenChange(lines []catalog.CodeLine, b *puzzle.Board) i18n.Text {
	var shown []string
	for _, c := range b.ClientsAt(b.Positions[0], b.Positions[0]) {
		for _, l := range c.Lines {
			shown = append(shown, withoutPrefix(l.Text.En))
		}
	}
	var unseen []i18n.Text
	for _, l := range lines {
		if l.Sign == "+" && !slices.Contains(shown, withoutPrefix(l.Text)) {
			unseen = append(unseen, i18n.Same(prose.Code(scene.Clean(l.Text))))
		}
	}
	return i18n.Join(i18n.New("; ", "；"), unseen...)
}

// stepPrefix matches a step's client and its variables, which a board and a patch write differently.
var stepPrefix = regexp.MustCompile(`^([AB]: )?(([^ ,]+, )*[^ ,]+ = )?`)

func withoutPrefix(step string) string { return stepPrefix.ReplaceAllString(step, "") }

var inShortestWin = i18n.New("In the shortest win: %s", "最短的走法里：%s")

var onlyTheOrder = i18n.New("lockstep cannot name the cause. The rule breaks in this order:", "lockstep 说不出具体原因。按下面的顺序，规则会被违反：")

var noOwnFix = i18n.New("The file has no fix. Add yours as a variant, and the search will attack it.",
	"文件里还没有改法。把你的改法写成一个 variant，搜索会替你检验它。")

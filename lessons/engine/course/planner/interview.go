package planner

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/base/suggest"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/attacks"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/library"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/tasks"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/prose"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// The notices about an answer that the guide leaves blank. They take a file's name and the plan's line.
var (
	winUnexplained = i18n.New(`the guide cannot say why the win of %s works: say it in a ">" note below line %d`,
		`面试官指南无法说明 %s 的复现步骤为什么有效：请在第 %d 行下面加一条以 ">" 开头的备注`)
	runsUnexplained = i18n.New(`the guide cannot say why the two runs of %s end differently: say it in a ">" note below line %d`,
		`面试官指南无法说明 %s 的两次运行为什么结果不同：请在第 %d 行下面加一条以 ">" 开头的备注`)
)

// Interview draws the numbers of a plan from [ParseInterview], and makes its runs. The same seed gives the same
// numbers in both languages. The error of a wrong plan lists its mistakes, as that of [Parse] does.
func (p *Plan) Interview(ctx context.Context, lang i18n.Lang, seed uint64) (*agenda.Interview, error) {
	s := newShelf(p, lang)
	out := &agenda.Interview{Title: cmp.Or(p.title, interviewTitle.In(lang)), Lang: lang, Notes: paragraphs(p.notes...)}
	wrong, uses := mistakes{file: p.file}, map[string]int{}
	items := withDrawn(p.items, seed)
	for _, it := range items {
		t, err := s.topic(ctx, &it, seed, uses[it.topic.key()])
		uses[it.topic.key()]++
		if ctx.Err() != nil {
			return nil, context.Cause(ctx)
		}
		if err != nil {
			wrong.add(it.line, err)
		}
		if t.Case != nil && !teaches(items, dataRefusesTheWrite) {
			t.FollowUps = append(t.FollowUps, frozenHolderFollowUp)
		}
		if t.Puzzle != nil && t.Puzzle.Unexplained && len(it.notes) == 0 {
			s.notice(winUnexplained.Format(lang, script.Printable(it.topic.name), it.line))
		}
		if t.Task != nil && t.Answer == "" && len(it.notes) == 0 {
			s.notice(runsUnexplained.Format(lang, script.Printable(it.topic.name), it.line))
		}
		t.Start, t.Minutes = out.Minutes, it.minutes
		t.Text, t.Notes = paragraphs(t.Text, list(it.points)), paragraphs(it.notes...)
		for level, grade := range []*i18n.Text{&t.Grades.Weak, &t.Grades.Solid, &t.Grades.Strong} {
			if it.grades[level] != nil {
				*grade = i18n.Same(paragraphs(it.grades[level]...))
			}
		}
		out.Topics, out.Minutes = append(out.Topics, t), out.Minutes+it.minutes
	}
	if err := wrong.err(); err != nil {
		return nil, err
	}
	out.Notices, out.Seeded = s.notices, slices.ContainsFunc(p.items, dependsOnSeed)
	return out, nil
}

// topic returns what an item names, without its own points, notes and grades. earlier counts the
// items before it that name the same, so that it can differ from those.
func (s *shelf) topic(ctx context.Context, it *item, seed uint64, earlier int) (agenda.Topic, error) {
	switch it.topic.kind {
	case taskTopic:
		return s.task(ctx, it.topic.name, seed+uint64(earlier))
	case puzzleTopic:
		t, err := s.puzzleTopic(ctx, source{name: it.topic.name, origin: it.topic.origin, variants: it.topic.names})
		if err != nil || !it.topic.java {
			return t, err
		}
		inJava, err := s.review(it.topic.name)
		t.Review = inJava.Review
		return t, err
	case scenarioTopic:
		return s.ownTask(ctx, it.topic, seed+uint64(earlier))
	case caseTopic:
		return s.lockCase(it.topic.name)
	case questionTopic:
		return s.question(it.topic.name)
	case reviewTopic:
		return s.review(it.topic.name)
	case codeTopic:
		code, err := s.code(it.topic.name, it.topic.names)
		return agenda.Topic{Title: codeTitle.In(s.lang), Code: code, Source: "code " + it.topic.name}, err
	}
	if it.kind != agenda.Legend {
		return agenda.Topic{Title: it.heading}, nil
	}
	example, err := tasks.Example(ctx)
	return agenda.Topic{
		Title: legendTitle.In(s.lang), Text: exampleText.In(s.lang), Example: example, Answer: exampleAnswer.In(s.lang),
	}, err
}

func (s *shelf) task(ctx context.Context, id string, seed uint64) (agenda.Topic, error) {
	t, err := s.lessons.Task(ctx, id, seed)
	if err != nil {
		return agenda.Topic{}, err
	}
	return agenda.Topic{
		Title: t.Title.In(s.lang), Text: t.Intro.In(s.lang), Code: t.Code, Task: t, Source: "task " + id,
		Help: t.Help.In(s.lang), Answer: t.Difference.In(s.lang), FollowUps: t.FollowUps, Grades: t.Grades, Lesson: t.Lesson,
	}, nil
}

// roomyScriptLines is the most lines of an own task that fit below its question in full size.
const roomyScriptLines = 18

// ownTask keeps the scenario's title from the candidate, because it may tell the answer.
func (s *shelf) ownTask(ctx context.Context, t topic, seed uint64) (agenda.Topic, error) {
	sc, err := scenarios.LoadFile(s.path(t.name))
	if err != nil {
		return agenda.Topic{}, err
	}
	lesson := library.Describe(sc)
	variants := catalog.VariantNames(lesson)
	if len(t.names) > 0 {
		variants = slicex.Unique(asSpelledIn(lesson, t.names))
	}
	for _, name := range variants {
		if sc.Variant(name) == nil {
			return agenda.Topic{}, fmt.Errorf("%w (values are written like ttl=9s|12s)", unknownVariant(source{name: t.name}, lesson, name))
		}
	}
	task, err := tasks.Own(s.databaseFor(ctx, t.name, sc), sc, variants, t.offers, tasks.Lot(seed, t.name))
	if err != nil {
		return agenda.Topic{}, err
	}
	if lines := strings.Count(task.Runs[1].Story.In(s.lang), "\n") - 1; lines > roomyScriptLines {
		s.notice(fmt.Sprintf("the steps of %s take %d lines, which will be small: %d are easy to read",
			script.Printable(t.name), lines, roomyScriptLines))
	}
	return agenda.Topic{Title: ownTaskTitle.In(s.lang), Task: task, Source: t.name, Grades: ownTaskGrades}, nil
}

// sixLocks leaves out the last column of the finale, the row lock with a timeout. No case tells it from the row lock.
const sixLocks = 6

// lockCase returns a case of the course's finale.
func (s *shelf) lockCase(name string) (agenda.Topic, error) {
	cases := finaleCases()
	names := slicex.Map(cases, func(r attacks.FinaleRow) string { return r.Name })
	i := slices.Index(names, name)
	if i < 0 {
		return agenda.Topic{}, fmt.Errorf("no case %q: the cases are %s", name, strings.Join(names, ", "))
	}
	board, err := s.lessons.Board(catalog.FinaleID)
	if err != nil {
		return agenda.Topic{}, err
	}
	t := agenda.Topic{
		Title: caseTitle.In(s.lang), Text: prose.Escape(cases[i].Story.In(s.lang)), Source: "case " + name,
		Help:   caseHelp.In(s.lang),
		Answer: prose.Escape(cases[i].Answer.In(s.lang)), FollowUps: slices.Clone(caseFollowUps), Grades: cases[i].Grades,
	}
	row := slicex.Find(board.Rows, func(r catalog.BoardRow) bool { return r.Name == name })
	for column, cell := range row.Cells[:sixLocks] {
		t.Case = append(t.Case, agenda.CaseResult{Lock: board.Columns[column].Title, BoardCell: cell})
	}
	return t, nil
}

// question returns a question of the guide, by an ID such as "q-payment".
func (s *shelf) question(id string) (agenda.Topic, error) {
	cards, name := s.lessons.Cards(s.lang), strings.TrimPrefix(id, "q-")
	i := slices.IndexFunc(cards, func(c catalog.Card) bool { return c.ID == name || slices.Contains(c.Aliases, name) })
	if i < 0 {
		ids := slicex.Map(cards, func(c catalog.Card) string { return "q-" + c.ID })
		return agenda.Topic{}, fmt.Errorf("no question %q%s", id, cmp.Or(suggest.DidYouMean(id, ids), `: "lockstep guide" lists them`))
	}
	c := &cards[i]
	t := agenda.Topic{
		Title: c.Question, Source: id, Answer: paragraphs(list(c.Points), c.Code), Grades: questionGrades, Lesson: c.See.Lesson,
	}
	for _, f := range c.FollowUps {
		t.FollowUps = append(t.FollowUps, catalog.TaskFollowUp{Ask: i18n.Same(f.Question), Answer: i18n.Same(f.Answer)})
	}
	return t, nil
}

// Package score has the screens that lead on from the course: the learner's score with what to do
// next, and a short path of lessons for each kind of lock.
package score

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/drill"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/door"
	"github.com/lockstep-sim/lockstep/tui/internal/interview"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// Title names the screen.
var Title = i18n.New("Your score", "你的成绩")

var (
	textFinished  = i18n.New("You have finished the course", "入门课程学完了")
	textNext      = i18n.New("Next", "接下来")
	textOthers    = i18n.New("Build another kind of lock", "再学一种锁")
	textStart     = i18n.New("start this lesson", "开始这一课")
	textNoAnswers = i18n.New("No answers yet. Your first answer to each question counts; skipped ones do not.",
		"还没有答过题。每道题只算第一次的回答，跳过的不算。")
)

// Open pushes the score. Its first entry leads onward, whatever the answers were.
func Open(app *screen.App) {
	again := slicex.Filter(app.Library.Path(), func(id string) bool { return app.Progress.Score(id).Wrong > 0 })
	head := func(width int) []cells.Line {
		title := cells.Span{Text: Title.In(app.Lang), Look: looks.Title}
		if app.EndsPath(app.Library.Path()[0]) {
			title = cells.Span{
				Text: app.Theme.Sign.Yes + " " + textFinished.In(app.Lang), Look: looks.Good | cells.Bold,
			}
		}
		return append([]cells.Line{{title}}, Summary(app, width)...)
	}
	app.Push(newMenu(app, head, func() []entry {
		paths := pathEntries(app, textOthers)
		paths = paths[min(len(paths), 1):] // the course has built the first
		home := entry{text: i18n.New("Back to the start screen", "回到首页").In(app.Lang), open: app.PopAll}
		return slices.Concat(practice(app), paths, seeAgain(app, again), alsoAsked(app), []entry{home})
	}))
}

// AfterLesson replaces the screen of a finished lesson with the score. If the lesson was opened
// from there, the next entry is chosen.
func AfterLesson(app *screen.App) {
	if !popToNext(app) {
		app.PopAll()
		Open(app)
	}
}

func practice(app *screen.App) (all []entry) {
	add := func(text i18n.Text, open func()) {
		all = append(all, entry{heading: textNext, text: text.In(app.Lang), open: open})
	}
	if len(door.Exercises(app)) > 0 {
		add(i18n.New("Exercises: fix a lock in your editor", "练习：在编辑器里修复锁的 bug"), func() { door.OpenExercises(app, "") })
	}
	if len(app.Library.Cards(app.Lang)) > 0 {
		add(i18n.New("Try an interview", "来一场模拟面试"), func() { interview.Open(app) })
	}
	return all
}

// seeAgain lists the lessons that had wrong answers when the screen opened.
func seeAgain(app *screen.App, ids []string) (all []entry) {
	for _, id := range ids {
		e := lessonEntry(app, id, i18n.New("See again", "值得再看"))
		e.action = i18n.New("start this lesson again", "重学这一课")
		wrong := app.Progress.Score(id).Wrong
		if e.done = wrong == 0; !e.done {
			e.note = i18n.New("%d wrong", "错 %d 题").Format(app.Lang, wrong)
		}
		all = append(all, e)
	}
	return all
}

func alsoAsked(app *screen.App) (all []entry) {
	for _, id := range app.Library.AskedNext() {
		if e := lessonEntry(app, id, drill.AlsoAsked); e.text != "" {
			all = append(all, e)
		}
	}
	return all
}

func lessonEntry(app *screen.App, id string, heading i18n.Text) entry {
	return entry{
		heading: heading, action: textStart, text: app.Chapters.Find(id).Title,
		done: app.Progress.Lesson(id).Done, open: func() { app.OpenLesson(id) },
	}
}

// Summary returns the score in words, wrapped to a width.
func Summary(app *screen.App, width int) (lines []cells.Line) {
	score := app.Progress.Score(app.Library.Path()...)
	say := func(look cells.Look, text i18n.Text, args ...any) {
		lines = append(lines, cells.Wrap(cells.Line{{Text: text.Format(app.Lang, args...), Look: look}}, width)...)
	}
	if score.Answered == 0 {
		say(looks.Plain, textNoAnswers)
	} else {
		bar := app.Theme.Bar(min(score.Answered, width), int64(score.Right), int64(score.Answered))
		lines = append(lines, cells.Line{{Text: bar, Look: looks.Good}})
		say(looks.Plain, i18n.New("%d of %d right.", "答对 %d/%d 题。"), score.Right, score.Answered)
	}
	switch {
	case score.Broke == 1:
		say(looks.Yours, i18n.New("You broke a lock yourself.", "你亲手复现了一把锁的问题。"))
	case score.Broke > 1:
		say(looks.Yours, i18n.New("You broke %d locks yourself.", "你亲手复现了 %d 把锁的问题。"), score.Broke)
	}
	return lines
}

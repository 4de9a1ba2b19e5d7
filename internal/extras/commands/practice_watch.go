package commands

import (
	"bufio"
	"context"
	"errors"
	"io"
	"path/filepath"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/shell"
	"github.com/lockstep-sim/lockstep/internal/cli"
	"github.com/lockstep-sim/lockstep/internal/practice"
)

// exerciseWatcher is the loop of "practice check --watch". It reads whole lines, so only the
// player changes the terminal's mode.
type exerciseWatcher struct {
	app      *app
	folder   practice.Folder
	exercise practice.Exercise
	check    func(practice.Folder, context.Context) (practice.Verdict, error)
	input    *keyboard // nil once standard input has ended
	finished bool
}

func (a *app) watchExercise(ctx context.Context, f practice.Folder) error {
	e, _, err := f.Exercise()
	if err != nil {
		return err
	}
	if err := f.NeedGo(); err != nil && filepath.Ext(e.File()) == ".go" {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	a.Out.OnClose = cancel
	w := exerciseWatcher{app: a, folder: f, exercise: e, check: practice.Folder.Check, input: typedLines(ctx, a.In)}
	return w.run(ctx)
}

// keyboard reads a line only on request, so that the player can have the input between two lines.
type keyboard struct {
	wanted chan struct{}
	lines  chan string // closed at the end of the input
}

func typedLines(ctx context.Context, in io.Reader) *keyboard {
	k := &keyboard{wanted: make(chan struct{}), lines: make(chan string)}
	go func() {
		defer close(k.lines)
		for s := bufio.NewScanner(in); ; {
			select {
			case <-k.wanted:
			case <-ctx.Done():
				return
			}
			if !s.Scan() {
				return
			}
			select {
			case k.lines <- strings.TrimSpace(s.Text()):
			case <-ctx.Done():
				return
			}
		}
	}()
	return k
}

func (w *exerciseWatcher) run(ctx context.Context) error {
	for ctx.Err() == nil && !w.finished {
		untilSaved, cancel := w.folder.UntilSaved(ctx)
		err := w.round(untilSaved)
		cancel()
		if err != nil {
			return err
		}
	}
	return ctx.Err()
}

// round checks the code once, and answers the learner until ctx ends or the exercise changes.
// Only a failure to print is an error, because the next save may fix any other.
func (w *exerciseWatcher) round(ctx context.Context) error {
	if cli.CanRedraw(w.app.Out.W) {
		if err := w.show(practice.Verdict{}, ""); err != nil {
			return err
		}
	}
	v := w.verdict(ctx)
	switch {
	case ctx.Err() != nil:
		return nil
	case v.Passed:
		return w.offerNext(ctx, v)
	}
	return w.offerHints(ctx, v)
}

// verdict runs the check. It drops what is typed meanwhile, or an impatient Enter would skip the verdict.
func (w *exerciseWatcher) verdict(ctx context.Context) (v practice.Verdict) {
	checking, done := context.WithCancel(context.WithoutCancel(ctx))
	go func() {
		defer done()
		var err error
		if v, err = w.check(w.folder, ctx); err != nil {
			v.Text = cli.OneLine(err.Error()) + "\n"
		}
	}()
	for checking.Err() == nil {
		w.read(checking)
	}
	w.folder.Progress("", 0)
	return v
}

// read waits for a line. It returns false when ctx ends, and once when the input ends.
func (w *exerciseWatcher) read(ctx context.Context) (line string, ok bool) {
	for w.input != nil {
		select {
		case <-ctx.Done():
			return "", false
		case w.input.wanted <- struct{}{}:
		case line, ok = <-w.input.lines:
			if !ok {
				w.input = nil
			}
			return line, ok
		}
	}
	<-ctx.Done()
	return "", false
}

func (w *exerciseWatcher) offerHints(ctx context.Context, v practice.Verdict) error {
	f := w.folder
	footer := i18n.New("Not solved yet. Save to check again. Hint: h, Enter. Quit: Ctrl-C.\n",
		"尚未通过。保存后自动重新检查；输入 h 并回车查看提示，Ctrl-C 退出。\n").In(f.Lang)
	if w.input == nil {
		footer = i18n.New("Not solved yet. Save to check again.\n", "尚未通过。保存后自动重新检查。\n").In(f.Lang)
	}
	canPlay := v.Recording != nil && w.input != nil && cli.CanRedraw(w.app.Out.W) && w.app.Terminal()
	if canPlay {
		footer = i18n.New("Save to check again. Or type p (play it), h (hint) or l (lesson), and Enter.\n",
			"保存后自动检查。输入字母并回车：p 逐步查看，h 提示，l 相关课程。Ctrl-C 退出。\n").In(f.Lang)
	} else if v.Recording != nil {
		footer = howToPlay(f) + footer
	}
	if err := w.show(v, footer); err != nil {
		return err
	}
	for ctx.Err() == nil {
		line, _ := w.read(ctx)
		var err error
		switch key := strings.ToLower(line); {
		case key == "h":
			var hints string
			hints, err = w.app.hintExercise(ctx, f, nil)
			err = errors.Join(err, w.app.Printf("%s", hints))
		case canPlay && (key == "p" || key == "l"):
			err = errors.Join(w.play(ctx, key == "l"), w.show(v, footer))
		case key != "":
			err = w.app.Printf("%s", footer)
		}
		if err != nil && ctx.Err() == nil {
			w.app.Complain(err)
		}
	}
	return nil
}

// play opens the failed run or its lesson in the player, until the learner quits it or saves.
func (w *exerciseWatcher) play(ctx context.Context, lesson bool) error {
	name, variant := w.folder.Story(), ""
	if lesson {
		e, _, err := w.folder.Exercise()
		if err != nil {
			return err
		}
		name, variant, _ = strings.Cut(e.Lesson, " --variant ")
	}
	opts := w.app.ScreenOptions(&cli.ScreenFlags{})
	opts.QuitAfterLesson = true
	return w.app.Play(ctx, name, &cli.MomentFlags{Variant: variant}, opts)
}

// offerNext moves to the next exercise on Enter. It ends the loop if there is none, or no input.
func (w *exerciseWatcher) offerNext(ctx context.Context, v practice.Verdict) error {
	next, e, ok := w.folder.Next(w.exercise)
	if !ok || w.input == nil || w.exercise.Language != "" {
		w.finished = true
		return w.show(v, howToGoOn(w.folder, w.exercise))
	}
	offer := i18n.New("Press Enter for exercise %d: %s. Quit: Ctrl-C.\n", "按回车开始练习 %d：%s。Ctrl-C 退出。\n")
	if err := w.show(v, offer.Format(next.Lang, e.Number, e.Title)); err != nil {
		return err
	}
	for ctx.Err() == nil && w.input != nil {
		if line, ok := w.read(ctx); !ok || line != "" {
			continue
		}
		var err error
		if !next.Holds(e.Number) {
			err = next.Start(ctx, e, practice.Self())
			next.Progress("", 0)
		}
		if err == nil {
			w.folder, w.exercise = next, e
			return nil
		}
		if !errors.Is(err, context.Canceled) {
			w.app.Complain(err)
		}
	}
	if ctx.Err() != nil {
		return nil
	}
	w.finished = true
	return w.app.Printf("%s", howToGoOn(w.folder, w.exercise))
}

// show replaces the screen with a verdict, or appends it if there is no terminal. The output
// of the learner's code comes first, so that it scrolls away rather than the verdict.
func (w *exerciseWatcher) show(v practice.Verdict, footer string) error {
	file := shell.Path(filepath.Join(w.folder.Dir, w.exercise.File()))
	heading := i18n.New("%s (%s)\n\n", "%s（%s）\n\n").Format(w.folder.Lang, w.exercise.Heading(w.folder.Lang), file)
	width, height, isTerminal := w.app.verdictRoom()
	if !isTerminal {
		return w.app.Printf("%s%s\n%s\n", heading, w.app.verdictText(w.exercise, v), footer)
	}
	text := w.app.verdictScreen(heading, v, footer, width, height-1) // the cursor takes a row
	return w.app.Printf("%s%s%s", ansi.CursorHomePosition+ansi.EraseEntireScreen, v.Output, text)
}

package cli

import (
	"bufio"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"
	"github.com/charmbracelet/x/term"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/shell"
	"github.com/lockstep-sim/lockstep/internal/practice"
)

// exerciseWatcher is the loop of "practice check --watch". It reads whole lines, so it never
// changes the terminal's mode.
type exerciseWatcher struct {
	app      *app
	folder   practice.Folder
	exercise practice.Exercise
	check    func(practice.Folder, context.Context) (practice.Verdict, error)
	input    <-chan string // nil once standard input has ended
	finished bool
}

func (a *app) watchExercise(ctx context.Context, f practice.Folder) error {
	e, _, err := f.Exercise()
	if err != nil {
		return err
	}
	if err := f.NeedGo(); err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	a.out.onClose = cancel
	w := exerciseWatcher{app: a, folder: f, exercise: e, check: practice.Folder.Check, input: typedLines(ctx, a.in)}
	return w.run(ctx)
}

// typedLines sends the lines of in, and closes the channel at its end.
func typedLines(ctx context.Context, in io.Reader) <-chan string {
	lines := make(chan string)
	go func() {
		defer close(lines)
		for s := bufio.NewScanner(in); s.Scan(); {
			select {
			case lines <- strings.TrimSpace(s.Text()):
			case <-ctx.Done():
				return
			}
		}
	}()
	return lines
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
	if canRedraw(w.app.out.w) {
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
			v.Text = oneLine(err.Error()) + "\n"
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
	select {
	case <-ctx.Done():
	case line, ok = <-w.input:
		if !ok {
			w.input = nil
		}
	}
	return line, ok
}

func (w *exerciseWatcher) offerHints(ctx context.Context, v practice.Verdict) error {
	f := w.folder
	footer := i18n.New("Not solved yet. Save to check again. Hint: h, Enter. Quit: Ctrl-C.\n",
		"尚未通过。保存后自动重新检查；输入 h 并回车查看提示，Ctrl-C 退出。\n").In(f.Lang)
	if w.input == nil {
		footer = i18n.New("Not solved yet. Save to check again.\n", "尚未通过。保存后自动重新检查。\n").In(f.Lang)
	}
	if v.Recording != nil {
		footer = howToPlay(f) + footer
	}
	if err := w.show(v, footer); err != nil {
		return err
	}
	for ctx.Err() == nil {
		line, _ := w.read(ctx)
		if line == "" {
			continue
		}
		answer := footer
		if strings.EqualFold(line, "h") {
			var err error
			if answer, err = w.app.hintExercise(ctx, f, nil); err != nil {
				w.app.complain(err)
			}
		}
		if err := w.app.printf("%s", answer); err != nil {
			return err
		}
	}
	return nil
}

// offerNext moves to the next exercise on Enter. It ends the loop if there is none, or no input.
func (w *exerciseWatcher) offerNext(ctx context.Context, v practice.Verdict) error {
	next, e, ok := w.folder.Next(w.exercise)
	if !ok || w.input == nil {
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
			w.app.complain(err)
		}
	}
	if ctx.Err() != nil {
		return nil
	}
	w.finished = true
	return w.app.printf("%s", howToGoOn(w.folder, w.exercise))
}

// show replaces the screen with a verdict, or appends it if there is no terminal. The output
// of the learner's code comes first, so that it scrolls away rather than the verdict.
func (w *exerciseWatcher) show(v practice.Verdict, footer string) error {
	file := shell.Path(filepath.Join(w.folder.Dir, "lock.go"))
	text := i18n.New("Exercise %d: %s (%s)\n\n", "练习 %d：%s（%s）\n\n").
		Format(w.folder.Lang, w.exercise.Number, w.exercise.Title, file)
	if v.Text != "" {
		text += v.Text + "\n" + footer
	}
	screen, ok := w.app.out.w.(*os.File)
	if !ok || !canRedraw(screen) {
		return w.app.printf("%s%s\n", v.Output, text)
	}
	if width, height, err := term.GetSize(screen.Fd()); err == nil && height > 1 {
		text = fitVerdict(text, width, height-1) // the cursor takes a row
	}
	return w.app.printf("%s%s%s", ansi.CursorHomePosition+ansi.EraseEntireScreen, v.Output, text)
}

// fitVerdict wraps a text into a number of rows. It drops empty lines first, and then the middle:
// a verdict begins with its cause and ends with the decisive step.
func fitVerdict(text string, width, rows int) string {
	lines := slices.Collect(strings.Lines(ansi.Wrap(strings.ReplaceAll(text, "\t", "    "), width, "")))
	if len(lines) > rows {
		lines = slices.DeleteFunc(lines, func(line string) bool { return line == "\n" })
	}
	if extra := len(lines) - rows; extra > 0 {
		lines = slices.Replace(lines, rows/2, rows/2+extra+1, "         …\n")
	}
	return strings.Join(lines, "")
}

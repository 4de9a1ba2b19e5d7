package commands

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/cli"
	"github.com/lockstep-sim/lockstep/internal/practice"
)

const watchedLock = "practice-01/lock.go"

// watchTest drives a watcher in virtual time.
type watchTest struct {
	*testing.T
	printed  chan string
	keyboard *io.PipeWriter
	result   chan error
	cancel   context.CancelFunc
}

// checkByContent stands in for the check. Its verdict is the content of lock.go.
func checkByContent(f practice.Folder, ctx context.Context) (practice.Verdict, error) {
	code, err := os.ReadFile(f.Dir + "/lock.go")
	if bytes.HasPrefix(code, []byte("slow")) {
		select {
		case <-ctx.Done():
		case <-time.After(time.Minute):
		}
	}
	return practice.Verdict{Passed: bytes.HasSuffix(code, []byte("right")), Text: string(code) + "\n"}, err
}

func watchFirstExercise(t *testing.T, test func(*watchTest)) {
	t.Chdir(t.TempDir())
	wantOutput(t, "practice start 1", statusOK, "check --watch")
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		in, keyboard := io.Pipe()
		defer keyboard.Close()
		w := &watchTest{t, make(chan string, 100), keyboard, make(chan error, 1), cancel}
		watcher := exerciseWatcher{
			app:      &app{&cli.App{Out: &cli.PipeWriter{W: w}, ErrOut: w}},
			folder:   practice.Folder{Dir: "practice-01", Lang: i18n.English, Progress: func(string, int) {}},
			exercise: practice.Exercises(i18n.English)[0],
			check:    checkByContent,
			input:    typedLines(ctx, in),
		}
		go func() { w.result <- watcher.run(ctx) }()
		w.want("Not solved yet")
		test(w)
	})
}

func (w *watchTest) Write(p []byte) (int, error) {
	w.printed <- string(p)
	return len(p), nil
}

// want requires one message with a text during the next second, or none if the text is empty.
func (w *watchTest) want(text string) {
	w.Helper()
	time.Sleep(time.Second)
	synctest.Wait()
	got := ""
	if len(w.printed) > 0 {
		got = <-w.printed
	}
	if !strings.Contains(got, text) || text == "" && got != "" || len(w.printed) > 0 {
		w.Fatalf("got %q and %d more messages, want %q", got, len(w.printed), text)
	}
}

func (w *watchTest) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

func (w *watchTest) save(file, content, want string) {
	w.Helper()
	w.must(os.WriteFile(file, []byte(content), 0o600))
	w.want(want)
}

func (w *watchTest) enter(line, want string) {
	w.Helper()
	_, err := io.WriteString(w.keyboard, line+"\n")
	w.must(err)
	w.want(want)
}

func TestExerciseWatcher_saves(t *testing.T) {
	watchFirstExercise(t, func(w *watchTest) {
		w.save(watchedLock, "in place", "in place")
		w.save("practice-01/story.json", "{}", "")
		w.save("practice-01/.#lock.go", "by rename", "")
		w.must(os.Rename("practice-01/.#lock.go", watchedLock))
		w.want("by rename")
		w.must(os.Remove(watchedLock))
		w.want("open practice-01")
		w.save(watchedLock, "slow right", "")
		w.save(watchedLock, "during a check", "during a check")
		w.enter("", "")
		w.enter("q", "Quit: Ctrl-C")
		w.enter("h", "Hint 1 of 3")
		w.cancel()
		if err := <-w.result; !errors.Is(err, context.Canceled) {
			w.Errorf("run = %v", err)
		}
	})
}

func TestExerciseWatcher_next(t *testing.T) {
	watchFirstExercise(t, func(w *watchTest) {
		w.save(watchedLock, "slow right", "")
		w.enter("", "") // too early
		time.Sleep(time.Minute)
		w.want("Press Enter for exercise 2")
		w.enter("", "Package mylock is exercise 2")
		w.save(watchedLock, "left behind", "")
		w.save("practice-02/lock.go", "right", "Press Enter for exercise 3")
	})
}

func TestExerciseWatcher_keepsWork(t *testing.T) {
	watchFirstExercise(t, func(w *watchTest) {
		w.must(errors.Join(os.Mkdir("practice-02", 0o700), os.Mkdir("practice-03", 0o700)))
		w.save("practice-02/practice.json", `{"exercise": 2, "solved": true}`, "")
		w.save("practice-03/lock.go", "my work", "")
		w.save(watchedLock, "right", "Press Enter for exercise 3")
		w.enter("", "not empty")
		w.save("practice-03/practice.json", `{"exercise": 3}`, "")
		w.enter("", "my work")
	})
}

func TestExerciseWatcher_closedInput(t *testing.T) {
	watchFirstExercise(t, func(w *watchTest) {
		w.must(w.keyboard.Close())
		w.save(watchedLock, "wrong", "wrong")
		w.save(watchedLock, "right", "Next: lockstep practice start 2")
		w.must(<-w.result)
	})
}

func TestFitVerdict_rows(t *testing.T) {
	for rows, want := range map[int]string{
		6: "one\ntwo\n\na\nb\nend\n",
		5: "one\ntwo\na\nb\nend\n",
		4: "one\ntwo\n         …\nend\n",
		1: "         …\n",
	} {
		if got := fitVerdict("one two\n\na\nb\nend\n", 4, rows); got != want {
			t.Errorf("%d rows: got %q, want %q", rows, got, want)
		}
	}
}

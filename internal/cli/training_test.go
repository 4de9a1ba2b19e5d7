package cli

import (
	"context"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/extras/incidents"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/tui"
)

func TestTraining_files(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "plan.txt", "1 min redis/02 del\n4 min exercise redis/03\n1 min quiz\n")
	write(t, "out/quiz.html", "mine")
	got := lockstep("training", "plan.txt", "-o", "out")
	if files, _ := os.ReadDir("out"); got.status != 2 || len(files) != 1 || read(t, "out/quiz.html") != "mine" {
		t.Fatalf("beside somebody's file: %+v, and %d files", got, len(files))
	}
	for _, more := range []string{"--force", "--lang=zh"} { // the second replaces the first's
		got = lockstep("training", "plan.txt", "-o", "out", more)
		for _, name := range []string{"deck.html", "handout.html", "worksheet.html", "quiz.html"} {
			if got.status != 0 || !strings.Contains(got.stdout, name) || read(t, "out/"+name) == "" {
				t.Fatalf("%s, %s: %+v", more, name, got)
			}
		}
	}
	if !strings.Contains(read(t, "out/deck.html"), "小测验") || !strings.Contains(got.stderr, "the plan gives it 1") {
		t.Errorf("the deck is not Chinese, or the notice on too few minutes is missing: %+v", got)
	}
}

func TestTraining_incidents(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, in := range incidents.All() {
		write(t, "plan.txt", "6 min "+in.ID)
		got := lockstep("training", "plan.txt", "-o", "out", "--lang=zh")
		if in.Server != "" {
			if got.status != 2 || !strings.Contains(got.stderr, "add --database "+in.Server) {
				t.Errorf("got %+v", got)
			}
			continue
		}
		if got.status != 0 || got.stderr != "" {
			t.Fatalf("got %+v", got)
		}
		deck := read(t, "out/deck.html")
		if !strings.Contains(deck, in.Title.Zh) || !strings.Contains(deck, "<ins>") || !strings.Contains(read(t, "out/handout.html"), "lockstep play "+in.ID) {
			t.Errorf("the pages of %s lack its Chinese title, its fix or its command", in.ID)
		}
	}
}

func TestTraining_exampleOfTheManual(t *testing.T) {
	plan := strings.Split(read(t, "../../docs/training.md"), "````")[1]
	t.Chdir(t.TempDir())
	write(t, "plan.txt", plan)
	if got := lockstep("training", "plan.txt", "-o", "out"); got.status != 0 || got.stderr != "" {
		t.Errorf("got %+v", got)
	}
}

func TestTraining_keepsAnEditedFile(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "plan.txt", "5 min slide Hello\n- a point\n")
	lockstep("training", "plan.txt", "-o", ".", "--lang=zh")
	write(t, "deck.html", strings.ReplaceAll(read(t, "deck.html"), "\n", "\r\n")) // no edit
	edited := read(t, "handout.html") + "<p>mine</p>"
	write(t, "handout.html", edited)
	got := lockstep("training", "plan.txt", "-o", ".")
	if got.status != 2 || !strings.Contains(got.stderr, "handout.html: this file was edited") || read(t, "handout.html") != edited {
		t.Errorf("got %+v", got)
	}
	if got := lockstep("training", "plan.txt", "-o", ".", "--force"); got.status != 0 || read(t, "handout.html") == edited {
		t.Errorf("with --force: %+v", got)
	}
}

func TestTraining_namesEveryEditedFile(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "plan.txt", "5 min slide Hello\n- a point\n")
	lockstep("training", "plan.txt", "-o", ".")
	for _, name := range []string{"deck.html", "handout.html"} {
		write(t, name, read(t, name)+"<p>mine</p>")
	}
	got := lockstep("training", "plan.txt", "-o", ".")
	for _, want := range []string{"deck.html: this file was edited", "also in the way: handout.html"} {
		if got.status != 2 || !strings.Contains(got.stderr, want) {
			t.Errorf("got %+v, want %q", got, want)
		}
	}
}

func TestTraining_removesOnlyUneditedSheets(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "large.txt", "5 min redis/02 del\n4 min exercise redis/03\n1 min quiz\n")
	write(t, "small.txt", "1 min slide Hello\n")
	lockstep("training", "large.txt", "-o", "out")
	write(t, "out/quiz.html", read(t, "out/quiz.html")+"<p>mine</p>")
	write(t, "out/lab.html", "mine")
	write(t, "out/copy.html", read(t, "out/handout.html"))
	got := lockstep("training", "small.txt", "-o", "out", "--force")
	left, _ := fs.Glob(os.DirFS("out"), "*")
	if want := []string{"copy.html", "deck.html", "lab.html", "quiz.html"}; got.status != 0 || !slices.Equal(left, want) {
		t.Errorf("got %+v and the files %q, want %q", got, left, want)
	}
	for _, want := range []string{"Removed handout.html", "Removed worksheet.html", "Kept quiz.html"} {
		if !strings.Contains(got.stdout, want) {
			t.Errorf("%q lacks %q", got.stdout, want)
		}
	}
}

func TestTraining_presents(t *testing.T) {
	var session *agenda.Training
	a := &App{Out: &PipeWriter{W: io.Discard}, ErrOut: io.Discard, Language: Language{Lang: i18n.English}, Terminal: func() bool { return true }}
	a.show = func(ctx context.Context, _ *catalog.Content, opts tui.Options) (err error) {
		trainer := opts.Trainer
		session, err = trainer.Training(ctx, trainer.Presents(), i18n.Chinese)
		return err
	}
	if status := a.execute([]string{"training", "--fresh"}); status != 0 || session.Minutes != 60 || session.Lang != i18n.Chinese {
		t.Errorf("status %d, session %+v", status, session)
	}
}

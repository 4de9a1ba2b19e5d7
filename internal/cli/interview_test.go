package cli

import (
	"context"
	"io"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/tui"
)

func TestInterview_fromTheStartScreen(t *testing.T) {
	t.Chdir(t.TempDir())
	var report string
	a := &App{Out: &PipeWriter{W: io.Discard}, ErrOut: io.Discard, Language: Language{Lang: i18n.English}, Terminal: func() bool { return true }}
	a.show = func(ctx context.Context, _ *catalog.Content, opts tui.Options) (err error) {
		report, err = opts.Interviewer.WriteInterview(ctx, "junior", i18n.English)
		return err
	}
	status := a.execute([]string{"--fresh"})
	pages, _ := filepath.Glob("interview-junior-*/*.html")
	if status != 0 || len(pages) != 3 || !strings.Contains(report, filepath.Dir(pages[0])) {
		t.Errorf("status %d, pages %v, report %q", status, pages, report)
	}
}

func TestInterview_java(t *testing.T) {
	t.Chdir(t.TempDir())
	got := lockstep("interview", "java", "--lang", "zh")
	if got.status != 0 || strings.Contains(got.stdout, "--seed") {
		t.Fatalf("it fails, or prints a seed that draws nothing: %+v", got)
	}
	t.Chdir("interview-java")
	if page := read(t, "candidate.html"); !strings.Contains(page, "redisson") || strings.Contains(page, "leaseTime") ||
		strings.Contains(page, "transactionTemplate") {
		t.Error("the candidate's page lacks the Java, or has its comments or its cure")
	}
	for name, inOrder := range map[string]string{
		"results.html": `@Transactional.*transactionTemplate`,
		"guide.html":   `why/03\S* --lang zh.*第 5 页的 Java.*@Transactional.*再问.*第 6 页的改法.*transactionTemplate.*十分钟.*第 8 页的改法.*评分表：分布式锁`,
	} {
		if !regexp.MustCompile("(?s)" + inOrder).MatchString(read(t, name)) {
			t.Errorf("%s does not match %s", name, inOrder)
		}
	}
}

func TestInterview_exampleOfTheManual(t *testing.T) {
	blocks := strings.Split(strings.ReplaceAll(read(t, "../../docs/interview.md"), "\r", ""), "```")
	t.Chdir(t.TempDir())
	write(t, "ours.txt", blocks[1])
	write(t, "late.scn", blocks[3])
	write(t, "ours/lock.go", "package ours\n\nfunc Unlock() {}\n")
	got := lockstep("interview", "ours.txt", "-o", ".")
	if got.status != 0 {
		t.Fatalf("got %+v", got)
	}
	if first := "Two clients set a price"; !strings.Contains(read(t, "guide.html"), first) {
		t.Errorf("the guide lacks %q, which the candidate reads first", first)
	}
	if again := regexp.MustCompile(`ours.txt --seed \d+ --lang en`); !again.MatchString(got.stdout) || !again.MatchString(read(t, "guide.html")) {
		t.Errorf("the command for the same pages lacks the language: %s", got.stdout)
	}
	for _, answer := range []string{"<strong>80</strong>", "<strong>120</strong>"} {
		if !strings.Contains(read(t, "results.html"), answer) {
			t.Errorf("the results lack %s", answer)
		}
	}
}

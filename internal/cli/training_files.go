package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/agenda"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/web/outfile"
	"github.com/lockstep-sim/lockstep/internal/web/page"
	webtraining "github.com/lockstep-sim/lockstep/internal/web/training"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// trainingFiles says what each file of a workshop is for.
var trainingFiles = map[string]i18n.Text{
	"deck.html":      i18n.New("the slides, with your notes: open it in a browser", "幻灯片和讲者备注，用浏览器打开"),
	"handout.html":   i18n.New("print one for each person, for the end", "讲义，每人打印一份，结束时发"),
	"worksheet.html": i18n.New("print one for each pair", "练习纸，两人打印一份"),
	"quiz.html":      i18n.New("the quiz on paper; keep its last page, the key", "纸质测验，最后一页是答案，请自己留着"),
}

// check refuses flags that do not go together.
func (f *trainingFlags) check(writes bool) error {
	switch {
	case writes && f.plan:
		return errors.New("--plan prints the plan: save it with > FILE, not with -o")
	case !writes && f.writer.Force:
		return errors.New("--force applies only to -o")
	case writes:
		return checkFolder("-o", f.dir)
	}
	return nil
}

// failedExpectations returns a notice for each variant of an own scenario that does not do
// what its file expects.
func failedExpectations(s *agenda.Training) (notices []string) {
	note := func(l *catalog.Lesson) {
		for _, v := range l.Variants {
			text := fmt.Sprintf(`the variant %q of %q does not do what its file expects: "lockstep verify FILE" says why`, v.Name, l.Title)
			if v.Verdict == catalog.Unexpected && !slices.Contains(notices, text) {
				notices = append(notices, text)
			}
		}
	}
	for i := range s.Parts {
		note(&s.Parts[i].Lesson)
		for j := range s.Parts[i].Questions {
			note(&s.Parts[i].Questions[j].Lesson)
		}
	}
	return notices
}

func (a *app) writeTraining(ctx context.Context, s *agenda.Training, f *trainingFlags) error {
	rendered, err := webtraining.Files(ctx, s)
	if err = cmp.Or(err, ctx.Err()); err != nil {
		return err
	}
	var files []outfile.File
	var list strings.Builder
	for _, r := range rendered {
		files = append(files, outfile.File{
			Path: filepath.Join(f.dir, r.Name), Content: outfile.Seal(r.Data, page.Generator),
		})
		fmt.Fprintf(&list, "  %-16s%s\n", r.Name, trainingFiles[r.Name].In(s.Lang))
	}
	if err := f.writer.WriteAll(files); err != nil {
		return err
	}
	return a.printf(i18n.New("Wrote into %s:\n%s", "已写入 %s：\n%s").In(s.Lang), script.Printable(f.dir), &list)
}

// printAgenda prints when each part begins, its minutes and its title.
func (a *app) printAgenda(s *agenda.Training) error {
	var b strings.Builder
	for i := range s.Parts {
		p := &s.Parts[i]
		fmt.Fprintf(&b, i18n.New("  %d:%02d  %3d min  %s\n", "  %d:%02d  %3d 分钟  %s\n").In(s.Lang), p.Start/60, p.Start%60, p.Minutes, p.Title)
	}
	hint := i18n.New("In a terminal, this command presents the workshop. With -o DIR it writes the slides.", "在终端里运行这条命令即可演示；加上 -o DIR 则导出幻灯片。")
	return a.printf("%s\n\n%s\n%s\n", s.Title, &b, hint.In(s.Lang))
}

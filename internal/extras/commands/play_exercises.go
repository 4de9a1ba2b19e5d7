package commands

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"sync"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/practice"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

// sessionPractice implements [catalog.Practice] with the folders of lockstep practice start.
type sessionPractice struct {
	list func() map[i18n.Lang][]catalog.Exercise

	writing sync.Mutex
	last    string // how to begin the exercise that was written last
}

func exercisesByLang(lib catalog.Library) map[i18n.Lang][]catalog.Exercise {
	all, chapters := map[i18n.Lang][]catalog.Exercise{}, catalog.Chapters(lib.Chapters(i18n.English))
	workDir, _ := os.Getwd() // without one, the folders stay relative
	for _, lang := range syllabus.Langs {
		for _, e := range practice.Exercises(lang) {
			dir := filepath.Join(workDir, practice.DefaultDir(e.Number))
			all[lang] = append(all[lang], catalog.Exercise{
				Number: e.Number, Title: e.Title, Store: e.Store,
				Symptom: e.Symptom, Lesson: chapters.Resolve(e.Lesson),
				Folder: dir, Commands: firstCommands(dir, e),
			})
		}
	}
	return all
}

func (p *sessionPractice) Exercises(lang i18n.Lang) []catalog.Exercise { return p.list()[lang] }

func (*sessionPractice) Started(number int) bool {
	e, _, err := practice.Folder{Dir: practice.DefaultDir(number), Lang: i18n.English}.Exercise()
	return err == nil && e.Number == number
}

func (p *sessionPractice) StartExercise(ctx context.Context, number int, lang i18n.Lang) (warning string, err error) {
	f := practice.Folder{Dir: practice.DefaultDir(number), Lang: lang}
	if err := p.start(ctx, f, practice.Exercises(lang)[number-1], strconv.Itoa(number)); err != nil {
		return "", err
	}
	if err := f.NeedGo(); err != nil {
		warning = err.Error()
	}
	return warning, nil
}

func (p *sessionPractice) StartOwn(ctx context.Context, in catalog.OwnLanguage, lang i18n.Lang) ([]string, error) {
	f := practice.Folder{Dir: practice.DefaultDir(0), Lang: lang}
	e := practice.Own(practice.Language(in.Flag()), lang)
	if present, _, err := f.Exercise(); err != nil || present.Language != e.Language {
		if err := p.start(ctx, f, e, practice.OwnName+" --in "+in.Flag()); err != nil {
			return nil, err
		}
	}
	workDir, _ := os.Getwd() // without one, the folder stays relative
	return firstCommands(filepath.Join(workDir, f.Dir), e), nil
}

// start writes an exercise. args are the arguments with which lockstep practice start would write it.
func (p *sessionPractice) start(ctx context.Context, f practice.Folder, e practice.Exercise, args string) error {
	p.writing.Lock()
	defer p.writing.Unlock()
	if err := ctx.Err(); err != nil {
		return err
	}
	if err := f.Start(ctx, e, practice.Self()); err != nil {
		if entries, _ := os.ReadDir(f.Dir); len(entries) > 0 {
			const english, chinese = "%w (lockstep practice start %s FOLDER)", "%w（lockstep practice start %s 目录）"
			err = fmt.Errorf(i18n.New(english, chinese).In(f.Lang), err, args)
		}
		return err
	}
	p.last = howToBegin(f, e)
	return nil
}

// nextSteps waits for an exercise that is being written, and returns how to begin the last one.
func (p *sessionPractice) nextSteps() string {
	p.writing.Lock()
	defer p.writing.Unlock()
	return p.last
}

package player

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

// watchEvery is the time between two looks at the user's file.
const watchEvery = 300 * time.Millisecond

var (
	textReloaded    = i18n.New("The file was saved; this is the new run.", "文件已保存，已重新运行。")
	textVariantGone = i18n.New("The saved file no longer has %s; this is its first variant.", "刚保存的文件里已没有 %s，改为显示第一个方案。")
	textChangeFails = i18n.New("Your change does not fit the saved file", "你的改动不适用于刚保存的文件")
	textWrongFile   = i18n.New("The file has an error; the old run stays", "文件有错误，仍显示之前的结果")
)

// watched returns the library if it follows the lesson's file, and otherwise nil.
func (p *Player) watched() catalog.Reloader {
	if file := p.app.Library.Reloader; file != nil && file.Watches(p.lesson.ID) {
		return file
	}
	return nil
}

// outdated returns the error that keeps the shown run from following its file, or nil.
func (p *Player) outdated() error {
	if err := p.loader.fileError.Load(); err != nil && *err != nil && p.watched() != nil {
		return *err
	}
	return p.rerunError
}

// watch follows the lesson's file, if it has one.
func (p *Player) watch() {
	l, file := p.loader, p.watched()
	if file == nil {
		return
	}
	p.start(slotWatch, func(ctx context.Context) func() {
		for sleep(ctx, watchEvery) {
			id, err := file.Reload(ctx)
			if id != "" {
				l.lib.Chapters(i18n.English) // runs the variants here, not on the screen's goroutine
				l.reloaded.Store(&id)        // outlives this job, which may be cancelled by now
			}
			if id != "" || err != nil {
				l.fileError.Store(&err)
				return func() { p.fileSaved(id, err) }
			}
		}
		return nil
	})
}

func (p *Player) fileSaved(id string, err error) {
	p.app.Notice = "" // it may be about the save before
	if err != nil {
		p.showError(textWrongFile, err)
	} else {
		p.lesson.ID = id
		p.takeReloaded()
		p.runAgain()
	}
	p.watch()
}

// takeReloaded forgets the runs and the entry of a file that was read again.
func (p *Player) takeReloaded() {
	if id := p.loader.reloaded.Swap(nil); id != nil {
		maps.DeleteFunc(p.loader.known, func(run runID, _ *loaded) bool { return run.lesson == *id })
		p.app.ReadContents()
	}
	p.lesson = p.app.Entry(p.lesson.ID)
}

// runAgain replaces the run by that of the saved file, at the same instant.
func (p *Player) runAgain() {
	p.closeDialog()
	p.cancel(slotBeside)
	clear(p.breakSearches)
	clear(p.quiz.answers)
	clear(p.quiz.first)
	clear(p.teaching)
	p.cancel(slotAhead)
	p.layouts.Forget()
	clear(p.unloadable)
	p.link, p.left = nil, nil
	if all, gone := p.variants(), p.variant; len(all) > 0 && !slices.Contains(all, gone) {
		p.rerun(all[0], func() { p.notify(textVariantGone, gone) })
		return
	}
	p.rerun(p.variant, func() { p.notify(textReloaded) })
}

// rerun shows a variant of the saved file, and then calls then. An own variant that no
// longer runs gives way to its origin.
func (p *Player) rerun(variant string, then func()) {
	setup := p.setupOf(variant)
	p.fetch(slotRun, setup, func(run *loaded, err error) {
		if err != nil && !setup.Change.IsZero() {
			p.rerun(setup.Variant, func() { p.showError(textChangeFails, err) })
			return
		}
		if err != nil {
			p.rerunError = err
			p.showError(textWrongFile, err)
			return
		}
		step := 0
		switch {
		case p.atEnd():
			step = run.Timeline.Len() + 1
		case p.run != nil:
			step = run.Timeline.SameInstant(p.timeline(), p.shownStep())
		}
		p.show(variant, run, step)
		then()
	})
}

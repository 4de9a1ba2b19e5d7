// Package tuitest renders screens of the terminal interface for the tests of other packages.
package tuitest

import (
	"context"
	"fmt"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/app"
	"github.com/lockstep-sim/lockstep/tui/internal/home"
	"github.com/lockstep-sim/lockstep/tui/internal/player"
)

// Frame renders one screen of width × height cells without a terminal: a step of the
// lesson in opts, or the start screen if opts name none. Steps count from 1; 0 is the
// beginning and -1 the last step. Lines are separated by line feeds, and coloured unless
// opts.NoColor is set. Frame fails if the library cannot open the lesson.
func Frame(ctx context.Context, lib *catalog.Content, opts app.Options, width, height, step int) (string, error) {
	routed := opts.Variant != ""                              // it may have a variant before it, whose code differs
	if opts.Lesson != "" && opts.Variant == "" && step != 0 { // a step is one of the first variant, wherever the route begins
		if variants := catalog.Chapters(lib.Chapters(i18n.English)).Find(opts.Lesson).Variants; len(variants) > 0 {
			opts.Variant = variants[0].Name
		}
	}
	a := app.New(ctx, lib, opts, app.Colors(opts, colorprofile.ANSI256))
	a.Update(tea.WindowSizeMsg{Width: width, Height: height})
	if first, ok := a.Top().(*home.Screen); ok {
		first.Load(ctx)
	}
	p, ok := a.Top().(*player.Player)
	if !ok {
		return a.View().Content, nil
	}
	if err := p.Load(ctx); err != nil {
		return "", fmt.Errorf("tui: lesson %q: %w", opts.Lesson, err)
	}
	last := p.View().Shown.Run.Timeline.Len()
	if step < 0 {
		step = last
	}
	if step > last || routed {
		p.LoadRoute(ctx)
	}
	p.MoveTo(step)
	return a.View().Content, nil
}

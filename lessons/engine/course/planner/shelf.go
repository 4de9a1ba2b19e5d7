package planner

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/base/suggest"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/library"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
	"github.com/lockstep-sim/lockstep/sim/schedule"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// shelf opens the lessons, files and incidents that a plan names.
type shelf struct {
	folder    string // of the plan
	lang      i18n.Lang
	lessons   *library.Library
	chapters  catalog.Chapters
	incidents IncidentFinder
	solver    schedule.Solver
	solved    map[string]*catalog.Activities // the puzzles of files and incidents, by name
	notices   []string
}

func newShelf(p *Plan, lang i18n.Lang) *shelf {
	lib := library.New(nil)
	return &shelf{
		folder: filepath.Dir(p.file), lang: lang, lessons: lib, chapters: lib.Chapters(lang), incidents: p.Incidents,
		solver: p.Solver, solved: map[string]*catalog.Activities{}, notices: slices.Clone(p.doubts),
	}
}

// notice adds a notice, unless it is there already.
func (s *shelf) notice(text string) {
	if !slices.Contains(s.notices, text) {
		s.notices = append(s.notices, text)
	}
}

// open runs the named variants of a source, or else those of its route. The runs have no stops yet.
func (s *shelf) open(ctx context.Context, src source) (catalog.Lesson, []agenda.Showing, error) {
	if src.origin != fromLesson {
		return s.openOwn(ctx, src)
	}
	l := s.chapters.Find(src.name)
	l.Question, l.Summary = uncited(l.Question), uncited(l.Summary)
	l, runs, err := runVariants(ctx, s.lessons, l, src)
	for i := range runs {
		r := &runs[i]
		r.Variant.Text, r.Recording = uncited(r.Variant.Text), forRoom(r.Recording)
		r.Fix = catalog.TextIn(r.Recording, s.lang).Summary
		if r.Variant.Text != "" && !r.Variant.Spoiler {
			r.Label = runLabel.Format(s.lang, i+1)
		}
	}
	return l, runs, err
}

// runVariants returns the lesson with the source's variants as its route, and their runs.
func runVariants(ctx context.Context, lib *library.Library, l catalog.Lesson, src source) (catalog.Lesson, []agenda.Showing, error) {
	if len(src.variants) > 0 {
		l.Tour = asSpelledIn(l, src.variants)
	}
	var runs []agenda.Showing
	for i, name := range route.MainVariants(l) {
		variant, ok := catalog.FindVariant(l, name)
		switch {
		case !ok:
			return l, nil, unknownVariant(src, l, name)
		case slices.Index(route.MainVariants(l), name) < i:
			return l, nil, fmt.Errorf("the variant %q is named twice", name)
		}
		rec, err := lib.Open(ctx, l.ID, name)
		if err != nil {
			return l, nil, err
		}
		runs = append(runs, agenda.Showing{Variant: variant, Label: name, Recording: rec})
	}
	return l, runs, nil
}

// asSpelledIn returns the names in the letter case of the lesson's variants, where that is unambiguous.
func asSpelledIn(l catalog.Lesson, names []string) []string {
	var spelled []string
	for _, name := range names {
		alike := slicex.Filter(l.Variants, func(v catalog.Variant) bool { return strings.EqualFold(v.Name, name) })
		if len(alike) == 1 {
			name = alike[0].Name
		}
		spelled = append(spelled, name)
	}
	return spelled
}

// path returns the path of a file that the plan names.
func (s *shelf) path(name string) string {
	path := filepath.FromSlash(strings.ReplaceAll(name, `\`, "/")) // a plan may come from Windows
	if filepath.IsAbs(path) {
		return path
	}
	return filepath.Join(s.folder, path)
}

// publicName returns the name of a source for a handout. It omits a file's folders, which are private.
func (s *shelf) publicName(src source) string {
	if src.origin == fromFile {
		return filepath.Base(s.path(src.name))
	}
	return src.name
}

func unknownVariant(src source, l catalog.Lesson, name string) error {
	known := catalog.VariantNames(l)
	hint := suggest.DidYouMean(name, known)
	switch {
	case strings.Contains(name, "/"):
		hint = ": each lesson gets a line of its own, and an exercise or a quiz separates them with commas"
	case hint == "" && strings.Join(known, "") != "":
		hint = ": it has " + strings.Join(known, ", ")
	}
	return fmt.Errorf("%s has no variant %q%s", script.Printable(src.name), name, hint)
}

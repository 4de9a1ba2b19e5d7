package training

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/base/suggest"
	"github.com/lockstep-sim/lockstep/internal/course/library"
	"github.com/lockstep-sim/lockstep/internal/model/agenda"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/route"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// shelf opens the lessons and files that a plan names.
type shelf struct {
	folder   string // of the plan
	lang     i18n.Lang
	lessons  *library.Library
	chapters catalog.Chapters
	notices  []string // about the files opened so far
}

func newShelf(plan string, lang i18n.Lang) *shelf {
	lib := library.New(nil)
	return &shelf{folder: filepath.Dir(plan), lang: lang, lessons: lib, chapters: lib.Chapters(lang)}
}

// open runs the named variants of a source, or else those of its route. The runs have no stops yet.
func (s *shelf) open(ctx context.Context, src source) (catalog.Lesson, []agenda.Showing, error) {
	lib, l, err := s.find(ctx, src)
	if err != nil {
		return l, nil, err
	}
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
		r := agenda.Showing{Variant: variant, Label: name, Recording: rec}
		if !src.isFile {
			r.Variant.Text, r.Recording = uncited(variant.Text), forRoom(rec)
		}
		if r.Variant.Text != "" && !variant.Spoiler {
			r.Label = runLabel.Format(s.lang, i+1)
		}
		runs = append(runs, r)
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

// find returns the entry of a source, and the library that runs it.
func (s *shelf) find(ctx context.Context, src source) (*library.Library, catalog.Lesson, error) {
	if !src.isFile {
		l := s.chapters.Find(src.name)
		l.Question, l.Summary = uncited(l.Question), uncited(l.Summary)
		return s.lessons, l, nil
	}
	path := s.path(src.name)
	sc, err := scenarios.LoadFile(path)
	if err != nil {
		return nil, catalog.Lesson{}, err
	}
	lib := library.New(sc)
	for _, stray := range lib.Prepare(ctx) {
		if notice := stray.Error(); !slices.Contains(s.notices, notice) {
			s.notices = append(s.notices, notice)
		}
	}
	l := catalog.Chapters(lib.Chapters(s.lang)).Find(sc.ID)
	if l.Title == "" {
		l.Title = filepath.Base(path)
	}
	return lib, l, nil
}

// path returns the path of a file that the plan names.
func (s *shelf) path(name string) string {
	path := filepath.FromSlash(strings.ReplaceAll(name, `\`, "/")) // a plan may come from Windows
	if filepath.IsAbs(path) {
		return path
	}
	return filepath.Join(s.folder, path)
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

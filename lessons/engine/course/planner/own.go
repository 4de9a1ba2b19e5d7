package planner

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/library"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/realdb"
)

// Incident is a scenario with the texts that a built-in incident adds to it. They are Markdown in one
// language, and are empty for a user's file.
type Incident struct {
	Scenario *script.Scenario
	Report   string            // the symptom
	Variants map[string]string // a sentence about each variant, by its name
	Remember string
}

// IncidentFinder returns the built-in incident whose ID begins with name, or says why it cannot be shown.
type IncidentFinder func(name string, lang i18n.Lang) (Incident, error)

func (s *shelf) load(src source) (Incident, error) {
	if src.origin == fromFile {
		sc, err := scenarios.LoadFile(s.path(src.name))
		return Incident{Scenario: sc}, err
	}
	if s.incidents == nil {
		return Incident{}, errors.New("the built-in incidents are not available here")
	}
	return s.incidents(src.name, s.lang)
}

// databaseFor returns ctx without its real database if that is not the kind which a file or an incident names.
// One plan can have SQL for both kinds.
func (s *shelf) databaseFor(ctx context.Context, name string, sc *script.Scenario) context.Context {
	server := realdb.From(ctx)
	if server == nil {
		return ctx
	}
	misfit := scenarios.Misfit(sc, server.Store())
	if misfit == "" {
		return ctx
	}
	s.notice(fmt.Sprintf("%s %s, so it ran without that server", script.Printable(name), misfit))
	return realdb.With(ctx, nil)
}

// openOwn is [shelf.open] for a file or an incident. It leaves out all that the player says about the
// file's expectations, which do not concern a room.
func (s *shelf) openOwn(ctx context.Context, src source) (catalog.Lesson, []agenda.Showing, error) {
	in, err := s.load(src)
	if err != nil {
		return catalog.Lesson{}, nil, err
	}
	sc := in.Scenario
	ctx = s.databaseFor(ctx, src.name, sc)
	lib := library.New(sc)
	for _, stray := range lib.Prepare(ctx) {
		s.notice(stray.Error())
	}
	l := catalog.Chapters(lib.Chapters(s.lang)).Find(sc.ID)
	l.Question = ""
	if l.Title == "" {
		l.Title = filepath.Base(sc.ID)
	}
	for i := range l.Variants {
		v := &l.Variants[i]
		v.Text, v.Spoiler = in.Variants[v.Name], true
	}
	l, runs, err := runVariants(ctx, lib, l, src)
	markSavedData(sc, &l, runs)
	for i := range runs {
		r := &runs[i]
		r.Label = runLabel.Format(s.lang, i+1) // a name such as "bug" would answer the vote
		r.Steps = stepsAsCode(sc, r.Variant.Name, r.Variant.Name, s.lang)
		r.Opening = stepsAsCode(sc, runs[0].Variant.Name, r.Variant.Name, s.lang)
		r.Fix = paragraphs(ownFix(sc, l, runs, r.Variant, s.lang), in.Remember)
		if r.Variant.Verdict == catalog.GoesWrong {
			addCause(sc, r, s.lang)
		}
		r.OnServer = realdb.From(ctx) != nil
		r.Recording.Plans = nil
		for lang, text := range r.Recording.Texts {
			text.Summary = paragraphs(in.Report, in.Remember)
			text.Predictions = ownQuestions(sc, r.Recording.Trace, text.Predictions, lang)
			r.Recording.Texts[lang] = text
		}
	}
	return l, runs, err
}

// markSavedData finds the variants that keep the file's rules although their lock fails, while another variant
// breaks a rule. For the room, such a variant is a fix.
func markSavedData(sc *script.Scenario, l *catalog.Lesson, runs []agenda.Showing) {
	breaksRule := func(r agenda.Showing) bool {
		_, breaks := brokenRule(sc, r.Recording.Trace)
		return breaks
	}
	if !slices.ContainsFunc(runs, breaksRule) {
		return
	}
	for i, r := range runs {
		if r.Variant.Verdict == catalog.GoesWrong && !breaksRule(r) {
			runs[i].Variant.Verdict = catalog.DataRight
			l.Variants[slices.Index(catalog.VariantNames(*l), r.Variant.Name)].Verdict = catalog.DataRight
		}
	}
}

// ownFix returns the changes that lead from a variant to the last of the runs that ends well, which the part's
// ending shows too. If none does, it takes the file's last such variant, or else returns "".
func ownFix(sc *script.Scenario, l catalog.Lesson, runs []agenda.Showing, wrong catalog.Variant, lang i18n.Lang) string {
	variants := slices.Clone(l.Variants)
	for _, r := range runs {
		variants = append(variants, r.Variant)
	}
	for _, v := range slices.Backward(variants) {
		if v.Verdict == catalog.StaysRight || v.Verdict == catalog.DataRight {
			return stepsAsCode(sc, wrong.Name, v.Name, lang)
		}
	}
	return ""
}

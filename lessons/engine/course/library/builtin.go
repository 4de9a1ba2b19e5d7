package library

import (
	"cmp"
	"context"
	"errors"

	lru "github.com/hashicorp/golang-lru/v2"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/duel"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/manifest"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// keptActivities limits builtActivities, because the runs of all duels would outweigh everything else.
const keptActivities = 8

// builtActivities keeps the activities of the latest lessons by ID, since a duel takes up to a hundred runs.
var builtActivities, _ = lru.New[string, *catalog.Activities](keptActivities) // fails only for a size below 1

// builtIn is the [origin] of every ID but that of the user's file.
type builtIn struct {
	lib *Library
	id  string
}

func (b builtIn) isLesson() bool { return outlines()[b.id] != nil }

func (b builtIn) subject() *Subject {
	for _, find := range b.lib.Extras.Subjects {
		if s := find(b.id); s != nil {
			return s
		}
	}
	return nil
}

func (b builtIn) scenario() (*script.Scenario, error) {
	if s := b.subject(); s != nil && s.Scenario != nil {
		return s.Scenario()
	}
	if c := findCell(b.id); c != nil {
		return c.scenario()
	}
	sc, err := scenarios.Load(b.id)
	if err != nil && b.isLesson() {
		return nil, Malformed{err}
	}
	return sc, err
}

func (b builtIn) phases() []catalog.Phase {
	if !b.isLesson() {
		return nil
	}
	return duel.Phases(b.id)
}

func (b builtIn) activities(ctx context.Context) (*catalog.Activities, error) {
	if known, ok := builtActivities.Get(b.id); ok {
		return known, nil
	}
	texts, err := b.lib.sharedTexts(ctx, b.id)
	if err != nil {
		return nil, err
	}
	m, err := duel.Build(ctx, b.id, texts)
	if err != nil {
		return nil, cmp.Or[error](ctx.Err(), Malformed{err})
	}
	builtActivities.Add(b.id, m)
	return m, nil
}

func (b builtIn) roundScenario(ctx context.Context, round string, position int) (*script.Scenario, error) {
	return duel.Scenario(ctx, b.id, round, position)
}

// sharedTexts returns the texts that all runs of a built-in lesson have in common.
func (l *Library) sharedTexts(ctx context.Context, id string) (map[i18n.Lang]catalog.Explanations, error) {
	sc, err := scenarios.Load(id)
	if err != nil {
		return nil, err
	}
	texts := map[i18n.Lang]catalog.Explanations{}
	for _, lang := range syllabus.Langs {
		lesson, err := syllabus.Load(id, lang)
		if err != nil {
			return nil, err
		}
		t := CommonTexts(lang)
		t.Summary = lesson.Section("remember")
		if t.Lesson, err = l.withMeasures(ctx, sc, lesson.Body()); err != nil {
			return nil, err
		}
		texts[lang] = t
	}
	return texts, nil
}

// Malformed is the error for a built-in lesson whose files have mistakes. It has a line "file:line: message" for each.
type Malformed struct{ Err error }

// Error returns those lines.
func (m Malformed) Error() string { return m.Err.Error() }

// Unwrap returns the mistakes.
func (m Malformed) Unwrap() error { return m.Err }

// validate returns [Malformed] if id is a built-in lesson that cannot be opened. It runs nothing.
func (l *Library) validate(id string) error {
	if !l.origin(id).isLesson() {
		return nil
	}
	_, err := manifest.Once(id, func() (none struct{}, err error) {
		sc, err := scenarios.Load(id)
		if err != nil {
			return none, err
		}
		_, en := syllabus.Load(id, syllabus.English)
		_, zh := syllabus.Load(id, syllabus.Chinese)
		return none, errors.Join(cmp.Or(en, zh), duel.Validate(sc))
	})
	if err != nil {
		return Malformed{err}
	}
	return nil
}

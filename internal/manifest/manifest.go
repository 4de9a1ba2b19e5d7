// Package manifest holds each lesson's manifest, CHAPTER/NN-name.yaml, which says how the lesson is
// presented. [Lesson] documents the keys, and order.yaml has the order of the lessons.
package manifest

import (
	"embed"
	"fmt"
	"slices"
	"sync"

	"github.com/lockstep-sim/lockstep/internal/base/yamlfile"
)

//go:embed order.yaml */*.yaml
var files embed.FS

// folder comes before a file's name in errors.
const folder = "internal/manifest/"

var parsed sync.Map // *Lesson by ID

// Of returns the manifest of a built-in lesson, given its full ID, and an empty one for any other
// ID. Callers must not change it. Of parses the file on first use, and panics if it has a mistake.
func Of(id string) *Lesson {
	if l, ok := parsed.Load(id); ok {
		return l.(*Lesson)
	}
	src, err := files.ReadFile(id + ".yaml")
	if err != nil || id+".yaml" == orderFile {
		return &Lesson{}
	}
	l, err := Parse(folder+id+".yaml", src)
	if err != nil {
		panic(err)
	}
	parsed.Store(id, l)
	return l
}

// Parse decodes a manifest, and checks all that needs no scenario; [Lesson.Check] does the rest.
// The error has a line "file:line: message" for each mistake.
func Parse(file string, src []byte) (*Lesson, error) {
	l := new(Lesson)
	var err error
	if l.source, err = yamlfile.Decode(file, src, l); err != nil {
		return nil, err
	}
	if err := l.validate(); err != nil {
		return nil, err
	}
	return l, nil
}

// Errorf returns an error with the file and the line of a value, such as "headline" or "rows.0".
// It serves the checks of other packages, which know the kinds of headlines, endings and rows.
func (l *Lesson) Errorf(path, format string, args ...any) error {
	return l.source.Errorf(path, format, args...)
}

const orderFile = "order.yaml"

// Order returns the IDs of all lessons, each chapter's in the order in which they are taken.
func Order() []string { return slices.Clone(order()) }

var order = sync.OnceValue(func() []string {
	ids, _, err := readOrder()
	if err != nil {
		panic(err)
	}
	return ids
})

func readOrder() (ids []string, source yamlfile.Source, err error) {
	src, err := files.ReadFile(orderFile)
	if err != nil {
		return nil, source, fmt.Errorf("reading the order of the lessons: %w", err)
	}
	source, err = yamlfile.Decode(folder+orderFile, src, &ids)
	return ids, source, err
}

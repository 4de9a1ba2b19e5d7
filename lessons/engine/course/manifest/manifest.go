// Package manifest reads the YAML files below lessons/. A lesson's manifest, lesson.yaml, says how the
// lesson is presented, and [Manifest] documents its keys. Each error has lines "file:line: message".
package manifest

import (
	"errors"
	"io/fs"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/yamlfile"
)

// Of is like [Load], but returns an empty manifest for a malformed file, or an ID that is no lesson's.
func Of(id string) *Manifest {
	if m, err := Load(id); err == nil {
		return m
	}
	return &Manifest{}
}

// Load returns the manifest of a built-in lesson, given its full ID, as [Parse] does. Callers must not change it.
func Load(id string) (*Manifest, error) {
	name := id + "/lesson.yaml"
	return Once(name, func() (*Manifest, error) {
		path, src, err := ReadFile(name)
		if err != nil {
			return nil, err
		}
		return Parse(path, src)
	})
}

// Parse decodes a manifest, and checks all that needs no scenario; [Manifest.Check] does the rest.
// If the file decodes, Parse returns the manifest even with an error.
func Parse(file string, src []byte) (m *Manifest, err error) {
	m = new(Manifest)
	if m.source, err = yamlfile.DecodeDraft(file, src, m); err != nil {
		return nil, err
	}
	return m, m.validate()
}

// Source returns the manifest's file, for the checks of other packages.
func (m *Manifest) Source() yamlfile.Source { return m.source }

// Notes returns a lesson's notes.yaml, which has a workshop's notes by slide. The file is optional.
func Notes(id string) (notes map[string][]i18n.Text, source yamlfile.Source, err error) {
	source, err = Decode(id+"/notes.yaml", &notes)
	if errors.Is(err, fs.ErrNotExist) {
		err = nil
	}
	return notes, source, err
}

// Package manifest reads the YAML files below lessons/. A lesson's manifest, lesson.yaml, says how the
// lesson is presented, and [Manifest] documents its keys.
package manifest

import (
	"io/fs"
	"sync"

	"github.com/lockstep-sim/lockstep/base/yamlfile"
)

// folder comes before a file's name in errors.
const folder = "lessons/"

var files fs.FS

// SetFiles supplies the contents of lessons/. Only package lessons can embed that folder, and it calls
// SetFiles from init. A program that reads manifests must therefore import package lessons.
func SetFiles(lessons fs.FS) { files = lessons }

func readFile(name string) ([]byte, error) {
	if files == nil {
		panic("manifest: no files; import package lessons")
	}
	return fs.ReadFile(files, name)
}

var parsed sync.Map // *Manifest by ID

// Of returns the manifest of a built-in lesson, given its full ID, and an empty one for any other
// ID. Callers must not change it. Of parses the file on first use, and panics if it has a mistake.
func Of(id string) *Manifest {
	if m, ok := parsed.Load(id); ok {
		return m.(*Manifest)
	}
	name := id + "/lesson.yaml"
	src, err := readFile(name)
	if err != nil {
		return &Manifest{}
	}
	m, err := Parse(folder+name, src)
	if err != nil {
		panic(err)
	}
	parsed.Store(id, m)
	return m
}

// Parse decodes a manifest, and checks all that needs no scenario; [Manifest.Check] does the rest.
// The error names the file, and the line of each mistake.
func Parse(file string, src []byte) (*Manifest, error) {
	m := new(Manifest)
	var err error
	if m.source, err = yamlfile.Decode(file, src, m); err != nil {
		return nil, err
	}
	if err := m.validate(); err != nil {
		return nil, err
	}
	return m, nil
}

// Errorf returns an error with the file and the line of a value, such as "headline" or "rows.0".
// It serves the checks of other packages, which know the kinds of headlines, endings and rows.
func (m *Manifest) Errorf(path, format string, args ...any) error {
	return m.source.Errorf(path, format, args...)
}

// MustDecodeScreens decodes the screens.yaml of a built-in lesson into v. It leaves v alone if the
// lesson has no such file, and panics if the file has a mistake.
func MustDecodeScreens(id string, v any) { mustDecode(id+"/screens.yaml", v) }

// MustDecodeNotes is [MustDecodeScreens] for notes.yaml, which has a workshop's notes for the speaker.
func MustDecodeNotes(id string, v any) { mustDecode(id+"/notes.yaml", v) }

// MustDecodeRetired is [MustDecodeScreens] for retired.yaml, which has the rounds that only stored progress needs.
func MustDecodeRetired(v any) { mustDecode("retired.yaml", v) }

// ReadFile returns a file below lessons/, and its name for messages.
func ReadFile(name string) (path string, src []byte, err error) {
	src, err = readFile(name)
	return folder + name, src, err
}

func mustDecode(name string, v any) {
	src, err := readFile(name)
	if err != nil {
		return
	}
	if _, err := yamlfile.Decode(folder+name, src, v); err != nil {
		panic(err)
	}
}

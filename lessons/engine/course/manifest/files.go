package manifest

import (
	"fmt"
	"io/fs"
	"sync"

	"github.com/lockstep-sim/lockstep/base/yamlfile"
)

// folder comes before a file's name in errors.
const folder = "lessons/"

var (
	files fs.FS
	cache sync.Map // of [Once], by file
)

// SetFiles supplies the contents of lessons/. Package syllabus calls it from init with the embedded files,
// so a program that reads manifests must import that package.
func SetFiles(lessons fs.FS) {
	files = lessons
	cache.Clear()
}

// ReadFile returns a file below lessons/, and its name for messages. The error wraps [fs.ErrNotExist].
func ReadFile(name string) (path string, src []byte, err error) {
	if src, err = fs.ReadFile(files, name); err != nil {
		err = fmt.Errorf("%s%s:1: %w", folder, name, fs.ErrNotExist)
	}
	return folder + name, src, err
}

// Decode decodes a YAML file below lessons/ into v. Its texts may lack their Chinese.
func Decode(name string, v any) (yamlfile.Source, error) {
	path, src, err := ReadFile(name)
	if err != nil {
		return yamlfile.Source{}, err
	}
	return yamlfile.DecodeDraft(path, src, v)
}

// Once calls read only the first time that it gets a file's name. Callers must not change the result.
func Once[T any](name string, read func() (T, error)) (T, error) {
	cached, ok := cache.Load(name)
	if !ok {
		cached, _ = cache.LoadOrStore(name, sync.OnceValues(read))
	}
	return cached.(func() (T, error))()
}

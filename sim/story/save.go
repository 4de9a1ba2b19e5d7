package story

import (
	"crypto/rand"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/lockstep-sim/lockstep/sim/script"
)

// Save writes a scenario file, such as the result of [Story.File], as a whole or not at
// all. It replaces an existing file as [script.Rewrite] does, with the same errors.
func Save(path string, file []byte) error {
	info, err := os.Stat(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return create(path, file)
	case err != nil:
		return script.FileError(path, err)
	case !info.Mode().IsRegular():
		return script.FileError(path, script.ErrNotRegular)
	case info.Size() > script.MaxBytes:
		return script.FileError(path, errors.New("too large to be a scenario file: not replaced"))
	}
	old, err := os.ReadFile(path)
	if err != nil {
		return script.FileError(path, err)
	}
	return script.Rewrite(path, old, file)
}

// create writes a temporary file and renames it. os.CreateTemp would ignore the umask.
func create(path string, content []byte) error {
	name := filepath.Join(filepath.Dir(path), ".lockstep-"+rand.Text())
	tmp, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if err != nil {
		return script.FileError(path, err)
	}
	_, err = tmp.Write(content)
	if err = errors.Join(err, tmp.Sync(), tmp.Close()); err == nil {
		err = os.Rename(name, path)
	}
	if err != nil {
		return errors.Join(script.FileError(path, err), os.Remove(name))
	}
	return nil
}

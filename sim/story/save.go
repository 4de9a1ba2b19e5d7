package story

import (
	"errors"
	"io/fs"
	"os"

	"github.com/lockstep-sim/lockstep/internal/base/wholefile"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// Save writes a scenario file, such as the result of [Story.File], as a whole or not at
// all. It replaces an existing file as [script.Rewrite] does, with the same errors.
func Save(path string, file []byte) error {
	info, err := os.Stat(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		if err := wholefile.Write(path, file, nil); err != nil {
			return script.FileError(path, err)
		}
		return nil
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

// Package outfile writes exported files whole or not at all, and refuses to replace
// files that lockstep did not write.
package outfile

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/lockstep-sim/lockstep/internal/base/wholefile"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// ErrForeign is wrapped by the error for a file that must not be replaced.
var ErrForeign = errors.New("lockstep did not write this file; choose another place, or replace it with --force")

// Writer writes files. Its errors name the path.
type Writer struct {
	// Ours reports whether lockstep wrote a file, given up to its first 200 bytes.
	Ours func(head []byte) bool
	// Force allows other regular files to be replaced too.
	Force bool
}

// Check returns an error if something exists at path that w must not replace.
func (w Writer) Check(path string) error {
	if err := w.check(path); err != nil {
		return script.FileError(path, err)
	}
	return nil
}

func (w Writer) check(path string) error {
	info, err := os.Stat(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		if _, err := os.Lstat(path); err == nil && !w.Force {
			return ErrForeign // a link that leads nowhere
		}
		return nil
	case err != nil:
		return err
	case !info.Mode().IsRegular():
		return script.ErrNotRegular
	case w.Force:
		return nil
	}
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	head, err := io.ReadAll(io.LimitReader(f, 200))
	if err == nil && !w.Ours(head) {
		return ErrForeign
	}
	return err
}

// Write creates or, if [Writer.Check] allows it, replaces a file. It creates missing
// folders, follows a link, and keeps the permissions of a replaced file.
func (w Writer) Write(path string, content []byte) error {
	if err := w.Check(path); err != nil {
		return err
	}
	err := os.MkdirAll(filepath.Dir(path), 0o777)
	if err == nil {
		err = wholefile.Write(path, content, nil)
	}
	if err != nil {
		return script.FileError(path, err)
	}
	return nil
}

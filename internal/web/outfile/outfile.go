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
	switch {
	case err != nil:
		return err
	case !w.Ours(head):
		return ErrForeign
	}
	return checkSeal(head, f)
}

// Write creates or, if [Writer.Check] allows it, replaces a file. It creates missing
// folders, follows a link, and keeps the permissions of a replaced file.
func (w Writer) Write(path string, content []byte) error {
	return w.WriteAll([]File{{path, content}})
}

// File is the content for a path.
type File struct {
	Path    string
	Content []byte
}

// WriteAll is like [Writer.Write] for files that belong together. It puts none of them in
// place until all have been checked and are on the disk.
func (w Writer) WriteAll(files []File) error {
	for _, f := range files {
		if err := w.Check(f.Path); err != nil {
			return err
		}
	}
	return stage(files)
}

// stage writes the first file, and the others just before that one is renamed.
func stage(files []File) (err error) {
	if len(files) == 0 {
		return nil
	}
	var others error
	f := files[0]
	if err = os.MkdirAll(filepath.Dir(f.Path), 0o777); err == nil {
		err = wholefile.Write(f.Path, f.Content, func() error {
			others = stage(files[1:])
			return others
		})
	}
	if err != nil && others == nil {
		return script.FileError(f.Path, err)
	}
	return others
}

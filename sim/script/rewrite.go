package script

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// ErrReadOnly is why [Rewrite] refuses a file without write permission.
var ErrReadOnly = errors.New("the file is read-only")

// ErrChanged is why [Rewrite] refuses a file that holds something else than the
// caller has read: it would be lost.
var ErrChanged = errors.New("the file has changed meanwhile: not updated")

// Rewrite replaces the content of an existing file, which the caller has read as
// old. If somebody has saved it since, it is left alone with [ErrChanged].
//
// Whoever reads the file, at whatever time, finds the old content or the new one
// and never a part: the new content goes to a temporary file beside it, which then
// takes its place. The permissions stay, and so do owner and group as far as the
// user may give files away. A symbolic link stays one, and a file that has the
// content already is not touched.
//
// A file without write permission is refused with [ErrReadOnly], even where the
// user could get around it by replacing the file.
func Rewrite(path string, old, content []byte) error {
	if err := rewrite(path, old, content); err != nil {
		return fmt.Errorf("rewrite %s: %w", Printable(path), err)
	}
	return nil
}

func rewrite(path string, old, content []byte) error {
	target, err := filepath.EvalSymlinks(path)
	if err != nil {
		return cause(err)
	}
	info, err := os.Stat(target)
	switch {
	case err != nil:
		return cause(err)
	case !info.Mode().IsRegular():
		return ErrNotRegular
	case info.Mode().Perm()&0o200 == 0:
		return ErrReadOnly
	}
	if now, err := ReadRegular(target, MaxBytes+1); err == nil && bytes.Equal(now, content) {
		return nil
	}
	return replace(target, old, content, info)
}

func replace(target string, old, content []byte, info fs.FileInfo) (err error) {
	tmp, err := os.CreateTemp(filepath.Dir(target), ".lockstep-*")
	if err != nil {
		return fmt.Errorf("write to folder %s: %w", Printable(filepath.Dir(target)), cause(err))
	}
	defer func() {
		if err != nil {
			err = errors.Join(cause(err), os.Remove(tmp.Name()))
		}
	}()
	if err = fill(tmp, content, info); err != nil {
		return err
	}
	// This comes last: what is saved between here and the next line is lost.
	if err = holds(target, old); err != nil {
		return err
	}
	return os.Rename(tmp.Name(), target)
}

// holds is an error unless the file has that content.
func holds(path string, content []byte) error {
	now, err := ReadRegular(path, MaxBytes+1)
	if err == nil && !bytes.Equal(now, content) {
		return ErrChanged
	}
	return err
}

// fill writes, syncs and closes the file: a rename of what is not on the disk
// yet could survive a power cut that the content does not.
func fill(f *os.File, content []byte, like fs.FileInfo) error {
	_, err := f.Write(content)
	if err == nil {
		keepOwner(f, like)
		err = f.Chmod(like.Mode().Perm())
	}
	if err == nil {
		err = f.Sync()
	}
	return errors.Join(err, f.Close())
}

package script

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/lockstep-sim/lockstep/internal/base/wholefile"
)

// ErrReadOnly is why [Rewrite] refuses a file without write permission.
var ErrReadOnly = errors.New("the file is read-only")

// ErrChanged is why [Rewrite] refuses a file that holds something else than the
// caller has read: it would be lost.
var ErrChanged = errors.New("the file has changed meanwhile: not updated")

// Rewrite replaces the content of an existing file, which the caller has read as
// old. If somebody has saved it since, it is left alone with [ErrChanged].
//
// Readers see the old content or the new, never a part. Permissions, owner and symbolic
// links are kept where the system allows, and a file that already has the content is not touched.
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
	return cause(wholefile.Write(target, content, func() error { return holds(target, old) }))
}

// holds is an error unless the file has that content.
func holds(path string, content []byte) error {
	now, err := ReadRegular(path, MaxBytes+1)
	if err == nil && !bytes.Equal(now, content) {
		return ErrChanged
	}
	return err
}

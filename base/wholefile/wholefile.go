// Package wholefile writes a file whole or not at all.
package wholefile

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// Create writes a new file, and removes it again if the write fails. The error matches
// [fs.ErrExist] if something has that name already.
func Create(path string, content []byte) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if err != nil {
		return err
	}
	_, err = f.Write(content)
	if err = errors.Join(err, f.Close()); err == nil {
		return nil
	}
	if left := os.Remove(path); left != nil {
		return fmt.Errorf("%v; %v", err, left) // not wrapped: callers would report only the first
	}
	return err
}

// CreateNumbered is like [Create] for stem+ext or, if that exists, stem-2+ext and so on. It returns the
// last path that it tried, even with an error.
func CreateNumbered(stem, ext string, content []byte) (string, error) {
	path := stem + ext
	for n := 2; ; n++ {
		if err := Create(path, content); !errors.Is(err, fs.ErrExist) {
			return path, err
		}
		path = fmt.Sprintf("%s-%d%s", stem, n, ext)
	}
}

// Write creates or replaces a file by renaming a temporary one beside it, so readers see the
// old content or the new, never a part. It follows a symbolic link, and keeps a replaced
// file's permissions and owner where the system allows.
//
// If confirm is not nil, it is called just before the rename, and its error cancels the
// write. Other errors come from the file system, and may name the temporary file.
func Write(path string, content []byte, confirm func() error) error {
	if target, err := filepath.EvalSymlinks(path); err == nil {
		path = target
	}
	mode := fs.FileMode(0o666) // less the umask, which os.CreateTemp would ignore
	old, err := os.Stat(path)
	if err == nil {
		mode = 0o600 // private until it has the old file's owner and permissions
	}
	dir := filepath.Dir(path)
	tmp, err := os.OpenFile(filepath.Join(dir, ".lockstep-"+rand.Text()), os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	if errors.Is(err, fs.ErrPermission) { // the file itself may well be writable
		return fmt.Errorf("write to folder %q: %w", dir, fs.ErrPermission)
	}
	if err != nil {
		return err
	}
	defer os.Remove(tmp.Name())
	if old != nil {
		keepOwner(tmp, old)
		_ = tmp.Chmod(old.Mode().Perm()) // some file systems have no permissions
	}
	_, err = tmp.Write(content)
	// Without Sync, the rename could survive a power cut that the content does not.
	if err = errors.Join(err, tmp.Sync(), tmp.Close()); err == nil && confirm != nil {
		err = confirm()
	}
	if err != nil {
		return err
	}
	return os.Rename(tmp.Name(), path)
}

package progress

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/gofrs/flock"
)

// lockWait bounds the wait for another program's save, which may be suspended.
const lockWait = 500 * time.Millisecond

var errBusy = errors.New("another lockstep is writing it")

// damage is the error for a file that can be read but not understood.
type damage struct{ error }

// Open returns the store kept at path, or one without a file if path is empty. The store
// works whatever the problem, which is nil if there is none.
func Open(path string) (*Store, *Problem) {
	s := New()
	if path == "" {
		return s, nil
	}
	s.path = path
	if target, err := filepath.EvalSymlinks(path); err == nil {
		s.path = target // renaming onto a link would replace the link
	}
	r, err := read(s.path)
	switch {
	case err == nil:
		s.known = r
	case errors.As(err, new(damage)):
		return s, s.attempt()
	case !errors.Is(err, fs.ErrNotExist):
		return s, s.failed(err)
	}
	return s, nil
}

// Save writes the file if anything but a position has changed since the last call. It
// reports only the first failure; unsaved changes are tried again with the next one.
func (s *Store) Save() *Problem {
	if !s.due {
		return nil
	}
	return s.attempt()
}

// Flush is like [Store.Save], but writes everything that is unsaved.
func (s *Store) Flush() *Problem {
	if s.path == "" || len(s.unsaved)+len(s.moved) == 0 {
		return nil
	}
	return s.attempt()
}

func (s *Store) attempt() *Problem {
	s.due = false
	aside, err := s.merge()
	if err != nil && aside == nil {
		return s.failed(err)
	}
	return aside
}

func (s *Store) failed(err error) *Problem {
	if s.reported {
		return nil
	}
	s.reported = true
	return &Problem{path: s.path, cause: err}
}

// merge adds the unsaved changes to the file. aside names a damaged file that it moved away.
func (s *Store) merge() (aside *Problem, err error) {
	lock, err := lockFile(s.path)
	if err != nil {
		return nil, err
	}
	defer lock.Close()
	r, err := read(s.path)
	switch {
	case err == nil:
		for _, edit := range s.unsaved {
			edit(&r)
		}
		for id, at := range s.moved {
			r.setResume(id, at)
		}
	case errors.Is(err, fs.ErrNotExist):
		r = s.known
	case errors.As(err, new(damage)):
		kept, moveErr := keepAside(s.path)
		if moveErr != nil {
			return nil, moveErr
		}
		r, aside = s.known, &Problem{path: kept, cause: err}
	default:
		return nil, err
	}
	if err := write(s.path, &r); err != nil {
		return aside, err
	}
	s.unsaved = nil
	clear(s.moved)
	return aside, nil
}

// lockFile excludes other programs. The system frees the lock if its holder dies.
func lockFile(path string) (*flock.Flock, error) {
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(context.Background(), lockWait)
	defer cancel()
	lock := flock.New(path + ".lock")
	_, err := lock.TryLockContext(ctx, 2*time.Millisecond)
	if errors.Is(err, context.DeadlineExceeded) {
		err = errBusy
	}
	return lock, err
}

func read(path string) (record, error) {
	switch info, err := os.Stat(path); {
	case err != nil:
		return record{}, err
	case !info.Mode().IsRegular():
		return record{}, errors.New("not a regular file")
	case info.Size() > maxSize:
		return record{}, errTooLarge
	}
	data, err := os.ReadFile(path)
	if err != nil {
		return record{}, err
	}
	r, err := decode(data)
	if err != nil && !errors.Is(err, errNewer) {
		err = damage{err}
	}
	return r, err
}

// write replaces the file whole or not at all. The caller holds the lock, so one
// temporary name suffices and crashes cannot pile up files.
func write(path string, r *record) error {
	data, err := r.encode()
	if err != nil {
		return err
	}
	f, err := os.OpenFile(path+".new", os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	defer os.Remove(f.Name())
	_, err = f.Write(data)
	if err := errors.Join(err, f.Sync(), f.Close()); err != nil {
		return err
	}
	return os.Rename(f.Name(), path)
}

// keepAside moves a file to an unused name and returns that name.
func keepAside(path string) (string, error) {
	for n := 1; ; n++ {
		kept := fmt.Sprintf("%s.damaged-%d", path, n)
		if _, err := os.Lstat(kept); err != nil {
			return kept, os.Rename(path, kept)
		}
	}
}

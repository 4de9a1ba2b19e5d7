// Code generated from impl/plain/internal/files/files.go. DO NOT EDIT.

package locks

import "github.com/lockstep-sim/lockstep/sim/internal/twin"

//line ../../../../impl/plain/internal/files/files.go:6

import "context"

// Copy copies one file.
type FilesCopy func(name string) error

// CopyAll copies the files in order. The lock ends ctx when it is lost.
func FilesCopyAll(ctx context.Context, names []string, copyFile FilesCopy) error {
	for _, name := range names {
		if err := copyFile(name); err != nil {
			return err
		}
	}
	return nil
}

var _ twin.Do // keeps the import in use

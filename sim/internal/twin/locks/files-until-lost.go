// Code generated from impl/plain/internal/files-until-lost/files.go. DO NOT EDIT.

package locks

import "github.com/lockstep-sim/lockstep/sim/internal/twin"

//line ../../../../impl/plain/internal/files-until-lost/files.go:4

import "context"

// Copy copies one file.
type FilesUntilLostCopy func(name string) error

// CopyAll copies the files in order. The lock ends ctx when it is lost.
func FilesUntilLostCopyAll(ctx context.Context, names []string, copyFile FilesUntilLostCopy) error {
	for _, name := range names {
		if ctx.Err() != nil { // the watchdog has found the lock lost
			return context.Cause(ctx)
		}
		if err := copyFile(name); err != nil {
			return err
		}
	}
	return nil
}

var _ twin.Do // keeps the import in use

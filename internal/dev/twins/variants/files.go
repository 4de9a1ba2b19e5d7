// Code generated from files.diff. DO NOT EDIT.

// WRONG ON PURPOSE. The work goes on when the lock is lost
// (lesson consul/02).

package variants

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

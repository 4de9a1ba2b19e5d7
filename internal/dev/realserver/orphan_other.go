//go:build !linux

package realserver

import "syscall"

// endsWithParent does nothing here: only Linux ends a child with its parent.
func endsWithParent() *syscall.SysProcAttr { return nil }

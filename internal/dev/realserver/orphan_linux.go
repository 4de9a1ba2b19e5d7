package realserver

import "syscall"

// endsWithParent makes the kernel kill a server whose test program panics or is killed.
func endsWithParent() *syscall.SysProcAttr { return &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL} }

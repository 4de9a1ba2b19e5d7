//go:build unix

package commands

import (
	"os/exec"
	"syscall"
)

// detach keeps the terminal's signals from reaching a command.
func detach(cmd *exec.Cmd) { cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true} }

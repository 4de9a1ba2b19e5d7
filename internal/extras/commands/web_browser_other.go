//go:build !unix

package commands

import "os/exec"

// detach has nothing to do, because a program with windows does not share the console.
func detach(*exec.Cmd) {}

// Package noquery keeps Bubble Tea v1 from asking the terminal for its background colour
// in an init function. That query would delay every command by up to 5 s in a terminal
// that does not answer. It is skipped if CI is set, so this package sets CI until [Restore].
//
// Go initialises the first package by import path whose imports are ready. This one needs
// only os, so it comes before golang.org/x/sys, which Bubble Tea needs. Import nothing else
// here. Only the program imports this package: a library must not change the environment.
package noquery

import "os"

var before, wasSet = os.LookupEnv("CI")

func init() {
	if before == "" {
		os.Setenv("CI", "1")
	}
}

// Restore resets CI. Call it in the init function of a package that depends on Bubble Tea.
func Restore() {
	if wasSet {
		os.Setenv("CI", before)
	} else {
		os.Unsetenv("CI")
	}
}

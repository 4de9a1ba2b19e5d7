// Package tui is the terminal interface: a list of lessons and a player that steps
// through recorded runs. A [Library] supplies the lessons, runs and sources, so the
// package depends on neither the locks nor the simulator's runner.
package tui

// Package tui is machinery of the lockstep command: its terminal interface, with a list of lessons
// and a player that steps through recorded runs. A catalog.Library supplies the lessons, runs and
// sources, so the package depends on neither the locks nor the simulator's runner.
package tui

// Package terminal is machinery of the lockstep command: it handles signals and job control for a Bubble
// Tea program. It restores the terminal before the program ends, is suspended, or dumps its stacks.
package terminal

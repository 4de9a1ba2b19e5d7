// Package training reads the plan of a training and runs its lessons. The result is a
// training of package agenda, which the terminal presents and from which the deck and the papers are made.
package training

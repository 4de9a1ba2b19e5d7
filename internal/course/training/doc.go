// Package training reads the plan of a workshop and runs its lessons. The result is a
// workshop of package agenda, which the terminal presents and from which the deck and the handouts are made.
package training

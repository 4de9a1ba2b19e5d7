// Package wrong contains the textbook locks with one mistake each, for released scenario files. Do
// not import it: it is wrong on purpose, and any version may change it.
package wrong

// Package wrong is wrong on purpose: it has the deprecated textbook locks with one mistake each,
// for released scenario files. Do not import it; any version may change it.
package wrong

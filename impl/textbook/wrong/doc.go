// Package wrong contains the textbook locks with one mistake each, for the lessons to run. Do not
// import it: it is wrong on purpose, and any version may change it.
//
// NAME.diff is the mistake, and NAME.go is the right file with that difference applied. The copies
// share a package, so their two types have other names. After a change to a lock or a mistake, run
//
//	go test ./internal/course/textbook -update
package wrong

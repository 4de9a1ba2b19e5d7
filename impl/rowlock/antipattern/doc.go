// Package antipattern contains row locks that are WRONG, for lessons and tests: do not
// use it. Each type makes one mistake.
package antipattern

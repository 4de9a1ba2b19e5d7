// Package antipattern is wrong on purpose: its row locks are for lessons and tests. Each type makes
// one mistake. Do not import or copy them.
package antipattern

// Package abridge shortens a scenario's SQL for readers. It drops what says least about a race, such as the columns
// that an ORM lists, and keeps the tables, the conditions and the locking clause.
package abridge

import (
	"regexp"
	"slices"
	"unicode/utf8"
)

// Limit holds two lengths of a step, in characters.
type Limit struct {
	// Soft is the length above which a step loses its lists of columns, the quotes of its names, and the conditions
	// of its joins.
	Soft int
	// Hard is the length above which it also loses the ends of its clauses. It stays longer if it has very many
	// clauses, or differs that much from another version.
	Hard int
}

// ForStep is the limit of a step on a board, in a script or in a diff.
var ForStep = Limit{Soft: 80, Hard: 200}

// Step shortens a step that is written on one line. It returns any step without SQL as it is.
func Step(step string, limit Limit) string { return alike([]string{step}, limit) }

// Among is like [Step] for one of the steps of scripts[own]. The other scripts are versions of that script. Where
// one of them has a similar step instead, both are shortened alike, and keep the words in which they differ.
func Among(step string, scripts [][]string, own int, limit Limit) string {
	versions := []string{step}
	for _, other := range scripts {
		if !hasSQL.MatchString(step) || slices.Contains(other, step) {
			continue
		}
		if version := mostSimilar(step, other, scripts[own]); version != "" {
			versions = append(versions, version)
		}
	}
	return alike(versions, limit)
}

var hasSQL = regexp.MustCompile(`(?i)\b(SELECT|INSERT|UPDATE|DELETE|REPLACE|MERGE|CALL|CREATE|ALTER)\s`)

// mostSimilar returns the candidate that shares the most phrases with a step, or "" if none shares half of them.
func mostSimilar(step string, candidates, except []string) (best string) {
	own, most := parse(step).phrases(), 0
	for _, candidate := range candidates {
		if slices.Contains(except, candidate) {
			continue
		}
		theirs, shared := parse(candidate).phrases(), 0
		for p := range own {
			if theirs[p] {
				shared++
			}
		}
		if shared > most && 2*shared >= min(len(own), len(theirs)) {
			best, most = candidate, shared
		}
	}
	return best
}

// clauseLengths are the characters that each clause keeps, from the mildest cut to the hardest.
var clauseLengths = []int{120, 80, 50, 30, 15}

// alike applies the same cuts to all versions of a step until each fits, and returns the first.
func alike(versions []string, limit Limit) string {
	isLong := func(step string) bool { return utf8.RuneCountInString(step) > limit.Soft }
	if !slices.ContainsFunc(versions, isLong) || !hasSQL.MatchString(versions[0]) {
		return versions[0]
	}
	var all []statement
	for _, version := range versions {
		all = append(all, parse(version))
	}
	for _, s := range all {
		for _, other := range all {
			s.keepDifferences(other)
		}
	}
	cutAbove := func(length int, cut func(statement)) {
		if slices.ContainsFunc(all, func(s statement) bool { return utf8.RuneCountInString(s.String()) > length }) {
			for _, s := range all {
				cut(s)
			}
		}
	}
	cutAbove(limit.Soft, statement.cutSelectLists)
	cutAbove(limit.Soft, statement.unquoteNames)
	cutAbove(limit.Soft, statement.cutInsertColumns)
	cutAbove(limit.Soft, statement.cutJoinConditions)
	for _, length := range clauseLengths {
		cutAbove(limit.Hard, func(s statement) { s.cutClauses(length) })
	}
	short := all[0].String()
	if slices.ContainsFunc(all[1:], func(s statement) bool { return s.String() == short }) {
		return versions[0] // they differ only in how often a phrase repeats
	}
	return short
}

var use = regexp.MustCompile(`(?:\$|\bif\s+)([\pL\d_]+)`)

// UsedVariables returns the names that a script passes to a statement, or tests with "if".
func UsedVariables(script string) (names []string) {
	for _, m := range use.FindAllStringSubmatch(script, -1) {
		if !slices.Contains(names, m[1]) {
			names = append(names, m[1])
		}
	}
	return names
}

package impl

import (
	"fmt"
	"go/format"
	"path"
	"slices"
	"strings"
)

// PlainFolder holds the plain locks, and VariantFolder the diffs that make their variants.
const (
	PlainFolder   = root + "plain/"
	VariantFolder = PlainFolder + "internal/"
)

// Variant is a file of impl/plain with a diff applied: an earlier generation, or a mistake.
type Variant struct {
	File   string // its path, as [Source] takes it
	Base   string // the file that the diff changes, which may be a variant too
	Source string
	Edits  []Edit // from top to bottom
}

// Edit says which lines of a variant replace which lines of its base.
type Edit struct{ Old, New Lines }

// Lines is a part of a file. First counts from 1. If Count is 0, the part is the gap before First.
type Lines struct{ First, Count int }

// Variants returns the names of all diffs, sorted.
func Variants() []string {
	var names []string
	for _, file := range Files() {
		if name, ok := strings.CutSuffix(file, ".diff"); ok {
			names = append(names, path.Base(name))
		}
	}
	return names
}

// NewVariant builds the file of the folder NAME in [VariantFolder] from NAME.diff.
// The diff's summary replaces the
// package comment, and the list of limits is left out. It fails if a hunk does not match in exactly
// one place.
func NewVariant(name string) (*Variant, error) {
	text, err := unixSource(VariantFolder + name + ".diff")
	if err != nil {
		return nil, err
	}
	summary, text, _ := strings.Cut(text, "\n\n--- ")
	hunks := strings.Split(strings.TrimSuffix(text, "\n"), "\n@@\n")
	v := &Variant{Base: PlainFolder + hunks[0], File: path.Join(VariantFolder, name, path.Base(hunks[0]))}
	base, err := currentSource(v.Base)
	if err != nil {
		return nil, err
	}
	code, _, _ := strings.Cut(base, "\n// Limits")
	lines, err := v.apply(strings.Split(code, "\n"), hunks[1:])
	if err != nil {
		return nil, fmt.Errorf("%s.diff: %w", name, err)
	}
	header := fmt.Sprintf("// Code generated from %s.diff. DO NOT EDIT.\n\n// %s\n", name, strings.ReplaceAll(summary, "\n", "\n// "))
	clause := slices.IndexFunc(lines, func(l string) bool { return strings.HasPrefix(l, "package ") })
	for i := range v.Edits {
		v.Edits[i].New.First += strings.Count(header, "\n") - clause
	}
	formatted, err := format.Source([]byte(header + strings.Join(lines[clause:], "\n")))
	v.Source = string(formatted)
	return v, err
}

// currentSource returns a lock's file. It builds a variant afresh, because its file may be stale.
func currentSource(file string) (string, error) {
	name := path.Base(path.Dir(file))
	if !slices.Contains(Variants(), name) {
		return unixSource(file)
	}
	v, err := NewVariant(name)
	if err != nil {
		return "", err
	}
	return v.Source, nil
}

// unixSource returns a file of impl/ without the carriage returns of a checkout on Windows.
func unixSource(file string) (string, error) {
	text, err := Source(file)
	return strings.ReplaceAll(text, "\r", ""), err
}

// apply returns the lines with the hunks applied, and records the edits. A hunk has no line
// numbers: it must match in exactly one place after the hunk before it.
func (v *Variant) apply(right, hunks []string) (wrong []string, err error) {
	done := 0
	for _, hunk := range hunks {
		lines := strings.Split(hunk, "\n")
		old := linesWith(lines, " -")
		var matches []int
		for i := done; i+len(old) <= len(right); i++ {
			if slices.Equal(right[i:i+len(old)], old) {
				matches = append(matches, i)
			}
		}
		if len(matches) != 1 {
			return nil, fmt.Errorf("this matches in %d places of %s:\n%s", len(matches), v.Base, hunk)
		}
		wrong = append(wrong, right[done:matches[0]]...)
		before := slices.IndexFunc(lines, func(l string) bool { return !strings.HasPrefix(l, " ") })
		v.Edits = append(v.Edits, Edit{
			Old: Lines{First: matches[0] + before + 1, Count: len(linesWith(lines, "-"))},
			New: Lines{First: len(wrong) + before + 1, Count: len(linesWith(lines, "+"))},
		})
		wrong, done = append(wrong, linesWith(lines, " +")...), matches[0]+len(old)
	}
	return append(wrong, right[done:]...), nil
}

// linesWith returns the lines of a hunk that begin with one of the signs, without it.
func linesWith(hunk []string, signs string) []string {
	var lines []string
	for _, line := range hunk {
		if line != "" && strings.Contains(signs, line[:1]) {
			lines = append(lines, line[1:])
		}
	}
	return lines
}

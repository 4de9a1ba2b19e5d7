// Package impl embeds the source of the lock implementations, so that a program can show
// the line that it is executing.
package impl

import (
	"embed"
	"fmt"
	"io/fs"
	"slices"
	"strings"
)

// sources are the folders with lock code. The servers in embedded are never shown.
//
//go:embed *lock cache fencing internal likes plain seats textbook
var sources embed.FS

// root is the folder of sources within the module.
const root = "impl/"

// Source returns a Go, Lua or .diff file by its path in the module, such as
// "impl/redislock/mutex.go". For tests and unknown files the error wraps [fs.ErrNotExist].
func Source(file string) (string, error) {
	name, inImpl := strings.CutPrefix(file, root)
	text, err := sources.ReadFile(name)
	if !inImpl || !shown(name) || err != nil {
		return "", fmt.Errorf("no source text of %q: %w", file, fs.ErrNotExist)
	}
	return string(text), nil
}

// Files returns the paths that [Source] accepts, sorted.
func Files() []string {
	var out []string
	// Walking an embedded tree cannot fail.
	_ = fs.WalkDir(sources, ".", func(name string, d fs.DirEntry, _ error) error {
		if !d.IsDir() && shown(name) {
			out = append(out, root+name)
		}
		return nil
	})
	slices.Sort(out)
	return out
}

func shown(name string) bool {
	return strings.HasSuffix(name, ".lua") || strings.HasSuffix(name, ".diff") ||
		strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go")
}

// Package compat gives tests the files that released versions wrote. Each archive in testdata is named
// after the commit that wrote or verified its files; never edit one.
package compat

import (
	"embed"
	"io/fs"
	"os"
	"strings"
	"sync"
	"testing"
	"testing/fstest"

	"github.com/rogpeppe/go-internal/txtar"
)

//go:embed testdata/*.txtar
var archives embed.FS

// Files returns the files of all releases, under names such as "304b3678/plans/30.en.txt".
var Files = sync.OnceValue(func() fs.FS {
	files := fstest.MapFS{}
	entries, _ := archives.ReadDir("testdata") // embedded files are always readable
	for _, entry := range entries {
		data, _ := archives.ReadFile("testdata/" + entry.Name())
		for _, f := range txtar.Parse(data).Files {
			files[strings.TrimSuffix(entry.Name(), ".txtar")+"/"+f.Name] = &fstest.MapFile{Data: f.Data}
		}
	}
	return files
})

// Read returns the content of one of [Files].
func Read(t testing.TB, name string) []byte {
	t.Helper()
	data, err := fs.ReadFile(Files(), name)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// Copy copies a folder of [Files], or "." for all of them, to a temporary directory, and returns that directory.
func Copy(t testing.TB, folder string) string {
	t.Helper()
	dir := t.TempDir()
	files, err := fs.Sub(Files(), folder)
	if err == nil {
		err = os.CopyFS(dir, files)
	}
	if err != nil {
		t.Fatalf("copying %s: %v", folder, err)
	}
	return dir
}

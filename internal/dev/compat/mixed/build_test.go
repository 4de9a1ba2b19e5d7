package mixed

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// lastRelease is the commit whose processes must share their locks with the current ones.
const lastRelease = "f91c3aa4bac5fd4d5e3734498b449380942b64bf"

// buildReleased builds the worker against the source of lastRelease.
// An overlay adds this package, so the cached source stays as it was committed. The worker uses
// the current go.mod, whose dependencies are already in Go's build cache.
func buildReleased(t *testing.T) version {
	source, dir := releasedSource(t, lastRelease), t.TempDir()
	replace := map[string]string{}
	for _, file := range []string{"open.go", "serve.go", "testdata/main.go"} {
		path, err := filepath.Abs(file)
		must(t, err)
		replace[filepath.Join(source, "internal/dev/compat/mixed", file)] = path
	}
	for _, name := range []string{"caslock", "plainlock"} {
		path, err := filepath.Abs(name + "_test.go")
		must(t, err)
		replace[filepath.Join(source, "internal/dev/compat/mixed", name+".go")] = path
	}
	text, err := json.Marshal(map[string]any{"Replace": replace})
	must(t, err)
	overlay, binary := filepath.Join(dir, "overlay.json"), filepath.Join(dir, "worker.exe")
	must(t, os.WriteFile(overlay, text, 0o600))
	goMod, err := filepath.Abs("../../../../go.mod")
	must(t, err)
	output(t, source, "go", "build", "-buildvcs=false", "-ldflags=-s -w", "-modfile", goMod, "-overlay", overlay, "-o", binary,
		"./internal/dev/compat/mixed/testdata")
	return releasedVersion(lastRelease[:8], binary)
}

// releasedSource returns a folder with the source of a commit. Its path is always the
// same, because the path is part of the key in Go's build cache.
func releasedSource(t *testing.T, commit string) string {
	if err := exec.Command("git", "cat-file", "-e", commit).Run(); err != nil {
		t.Skipf("needs git and a clone that contains commit %.7s: %v", commit, err)
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		cache = t.TempDir()
	}
	source := filepath.Join(cache, "lockstep", commit)
	if _, err := os.Stat(source); err != nil {
		unpack(t, output(t, "../../../..", "git", "archive", "--format=zip", commit), source)
	}
	return source
}

// unpack creates dir atomically. Another test process may get there first.
func unpack(t *testing.T, archive []byte, dir string) {
	files, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	must(t, err)
	must(t, os.MkdirAll(filepath.Dir(dir), 0o755))
	partial, err := os.MkdirTemp(filepath.Dir(dir), "partial-")
	must(t, err)
	defer os.RemoveAll(partial)
	must(t, os.CopyFS(partial, files))
	if err := os.Rename(partial, dir); !os.IsExist(err) {
		must(t, err)
	}
}

func output(t *testing.T, dir, program string, args ...string) []byte {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Dir, cmd.Stderr = dir, t.Output()
	cmd.Env = append(cmd.Environ(), "GOWORK=off")
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%v: %v", cmd, err)
	}
	return out
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// Package testenv reads the variables that switch slow tests on, and finds the checkout.
package testenv

import (
	"os"
	"path/filepath"
	"testing"
)

// Switch is the name of an environment variable that turns a kind of test on.
type Switch string

// SkipUnlessSet skips the test unless the variable has a value.
func (s Switch) SkipUnlessSet(t testing.TB) {
	t.Helper()
	if os.Getenv(string(s)) == "" {
		t.Skipf("a slow test: set %s=1 to run it", s)
	}
}

// Missing ends a test that lacks a tool. It fails the test if the value is "require", and otherwise skips it.
func (s Switch) Missing(t testing.TB, format string, args ...any) {
	t.Helper()
	if os.Getenv(string(s)) == "require" {
		t.Fatalf(format, args...)
	}
	t.Skipf(format, args...)
}

// Root is the folder of the checkout, or "" outside of one. It is found before a test can change the folder.
var Root = func() string {
	for dir, _ := os.Getwd(); dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "examples", "install")); err == nil {
			return dir
		}
	}
	return ""
}()

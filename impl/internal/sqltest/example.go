package sqltest

import (
	"os"
	"path/filepath"
	"testing"
)

// RunExample runs an Example with the server's address in DATABASE_URL, and checks what it prints.
// The test must not be parallel.
func (b Backend) RunExample(t *testing.T, example func(), want string) {
	t.Helper()
	t.Setenv("DATABASE_URL", b.Server.DSN())
	output, err := os.Create(filepath.Join(t.TempDir(), "output"))
	Must(t, err)
	defer output.Close()

	stdout := os.Stdout
	os.Stdout = output
	example()
	os.Stdout = stdout

	got, err := os.ReadFile(output.Name())
	Must(t, err)
	if string(got) != want {
		t.Errorf("the example prints %q, want %q", got, want)
	}
}

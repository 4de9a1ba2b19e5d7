package apicheck

import (
	"context"
	"fmt"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
)

// Module holds the type information of the packages that users can import.
type Module struct {
	Path     string
	Packages []*types.Package
}

// Load reads the module in dir from the compiler's export data, leaving out
// commands, internal packages and the wrong textbook locks, which promise nothing. It fails if a package does not compile.
func Load(ctx context.Context, dir string) (Module, error) {
	module, err := goList(ctx, dir, "-m")
	if err != nil {
		return Module{}, err
	}
	paths, err := goList(ctx, dir, "-find", "-f", `{{if and .GoFiles (ne .Name "main")}}{{.ImportPath}}{{end}}`, "./...")
	if err != nil {
		return Module{}, err
	}
	paths = slices.DeleteFunc(paths, func(path string) bool {
		return strings.Contains(path+"/", "/internal/") || strings.HasSuffix(path, "/impl/textbook/wrong")
	})
	files, err := goList(ctx, dir, append([]string{"-export", "-f", "{{.Export}}"}, paths...)...)
	if err != nil {
		return Module{}, err
	}
	// Export data is self-contained, so the importer asks only for these paths.
	imports := importer.ForCompiler(token.NewFileSet(), "gc", func(path string) (io.ReadCloser, error) {
		return os.Open(files[slices.Index(paths, path)])
	})
	m := Module{Path: module[0]}
	for _, path := range paths {
		pkg, err := imports.Import(path)
		if err != nil {
			return Module{}, err
		}
		m.Packages = append(m.Packages, pkg)
	}
	return m, nil
}

// goList returns the lines that go list prints.
func goList(ctx context.Context, dir string, args ...string) ([]string, error) {
	var stderr strings.Builder
	cmd := exec.CommandContext(ctx, "go", append([]string{"list"}, args...)...)
	cmd.Dir, cmd.Stderr = dir, &stderr
	cmd.Env = append(cmd.Environ(), "GOWORK=off")
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("go list: %w\n%s", err, &stderr)
	}
	return strings.Split(strings.TrimSpace(string(out)), "\n"), nil
}

// Lessoncheck is the program behind scripts/lesson. It reads a lesson from the working directory, not from the
// embedded files, so that it needs no new build after an edit. Its tests make the same checks of every lesson.
package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/lockstep-sim/lockstep/base/lessonid"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/manifest"
)

func main() {
	id, err := resolve(os.Args[1:])
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(2)
	}
	manifest.SetFiles(os.DirFS("lessons"))
	wrong, draft := checker{root: ".", id: id, write: true, thorough: sweep.Wanted()}.check(context.Background())
	if len(draft) > 0 {
		fmt.Printf("Before it is merged, the lesson also needs this:\n  %s\n\n", strings.Join(draft, "\n  "))
	}
	if len(wrong) > 0 {
		fmt.Printf("Mistakes:\n%s\n", strings.Join(wrong, "\n"))
		os.Exit(1)
	}
	fmt.Printf("No mistakes. To play it: go run . %s\n", id)
}

// resolve returns the ID of the one scenario whose name begins with the argument.
func resolve(args []string) (string, error) {
	if len(args) != 1 {
		return "", fmt.Errorf("usage: scripts/lesson ID, such as redis/02")
	}
	found, _ := filepath.Glob("scenarios/" + lessonid.Normal(args[0]) + "*.scn")
	if len(found) != 1 {
		return "", fmt.Errorf("%d files match scenarios/%s*.scn: name one lesson, such as redis/02", len(found), args[0])
	}
	return strings.TrimSuffix(strings.TrimPrefix(filepath.ToSlash(found[0]), "scenarios/"), ".scn"), nil
}

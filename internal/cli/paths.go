package cli

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/course/whatif"
)

var plainWord = regexp.MustCompile(`^[\pL\pN_./:` + regexp.QuoteMeta(string(filepath.Separator)) + `-]+$`)

// shellWord quotes a path so that it is safe to paste into a shell, and is not taken for a flag.
func shellWord(path string) string {
	if strings.HasPrefix(path, "-") {
		path = "./" + path
	}
	if plainWord.MatchString(path) {
		return path
	}
	return whatif.Quote(path)
}

// outputPath is a flag that names a file or folder to write. It expands a leading ~, which
// shells leave alone in --output=~/x; otherwise a folder named ~ would be created.
type outputPath struct{ path *string }

func (o outputPath) String() string { return *o.path }
func (outputPath) Type() string     { return "string" }

func (o outputPath) Set(text string) error {
	if text == "~" || len(text) > 1 && text[0] == '~' && os.IsPathSeparator(text[1]) {
		home, err := os.UserHomeDir()
		if err != nil {
			return err
		}
		text = home + text[1:]
	}
	*o.path = text
	return nil
}

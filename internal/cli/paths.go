package cli

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
)

// OutputPath is a flag that names a file or folder to write. It expands a leading ~, which
// shells leave alone in --output=~/x; otherwise a folder named ~ would be created.
type OutputPath struct{ Path *string }

func (o OutputPath) String() string { return *o.Path }
func (OutputPath) Type() string     { return "string" }

func (o OutputPath) Set(text string) error {
	if text == "~" || len(text) > 1 && text[0] == '~' && os.IsPathSeparator(text[1]) {
		home, err := os.UserHomeDir()
		if err != nil {
			return err
		}
		text = home + text[1:]
	}
	*o.Path = text
	return nil
}

// CheckFolder refuses a flag's value if it looks like another flag, or if it or a folder above it
// is a file or a link that leads nowhere.
func CheckFolder(flag, dir string) error {
	if dir == "" || dir[0] == '-' {
		return fmt.Errorf("%s needs the folder to write to, not %q", flag, dir)
	}
	for path := filepath.Clean(dir); ; path = filepath.Dir(path) {
		info, err := os.Stat(path)
		target, notLink := os.Readlink(path)
		switch {
		case err == nil && !info.IsDir():
			return fmt.Errorf("%s needs a folder, and %q is a file", flag, path)
		case errors.Is(err, os.ErrNotExist) && notLink == nil:
			return fmt.Errorf("%s needs a folder, and %q is a link to %q, which does not exist", flag, path, target)
		case err == nil || filepath.Dir(path) == path:
			return nil
		}
	}
}

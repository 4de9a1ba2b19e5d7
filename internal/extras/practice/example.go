package practice

import (
	"path/filepath"

	"github.com/lockstep-sim/lockstep/internal/base/shell"
)

// Example returns where to find the example that checks a lock library in the language, and the command that
// runs it from any folder. Without a checkout, it returns a web address and no command.
func (o Origin) Example(l Language) (where, command string) {
	name := toolchains[l].example
	if o.Checkout == "" {
		return "https://" + module + "/tree/HEAD/examples/" + name, ""
	}
	examples := filepath.Join(o.Checkout, "examples")
	where = shell.Path(filepath.Join(examples, name))
	if l == Go {
		return where, "go test -C " + where + " -v"
	}
	return where, shell.Path(filepath.Join(examples, "run")) + " " + name
}

package foreign

import (
	"regexp"
	"slices"
	"strings"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

const (
	shortHash = 7
	// shortestToken keeps values such as "locked" or "worker-1" as they are, in bytes.
	shortestToken = 10
)

var (
	// captioned matches what the store shows of a library's script.
	captioned = regexp.MustCompile(`^(\([\w ]+\)|[0-9a-f]{7})$`)
	// mixed matches a text with a digit and a letter. A number may be a time, which the reader needs.
	mixed = regexp.MustCompile(`\d.*[[:alpha:]]|[[:alpha:]].*\d`)
)

// learnScript makes the beginning of its hash the alias of a script, and of the whole hash.
func (a *Adapter) learnScript(c trace.Command) {
	var script string
	switch {
	case strings.HasPrefix(c.Name, "EVAL") && len(c.Args) > 0:
		script = c.Args[0]
	case c.Name == "SCRIPT" && len(c.Args) == 2 && strings.EqualFold(c.Args[0], "LOAD"):
		script = c.Args[1]
	}
	isScript := func(known alias) bool { return known.raw == script }
	if script == "" || captioned.MatchString(script) || slices.ContainsFunc(a.aliases, isScript) {
		return
	}
	hash := script
	if !strings.HasPrefix(c.Name, "EVALSHA") {
		hash = redis.NewScript(script).Hash()
		a.aliases = append(a.aliases, alias{script, hash[:shortHash]})
	}
	if len(hash) > shortHash {
		a.aliases = append(a.aliases, alias{hash, hash[:shortHash]})
	}
}

// learnTokens gives aliases to ids without a known shape: binary arguments, and the value that a
// client sets under a lock's key, such as "host:pid:k3j2h1".
func (a *Adapter) learnTokens(c trace.Command, client string) {
	sets := (c.Name == "SET" || c.Name == "SETNX") && len(c.Args) > 1 && a.lockOf(c.Args[0]).Name != ""
	for i, arg := range c.Args {
		isValue := sets && i == 1
		if len(arg) >= shortestToken && (binary(arg) || isValue && mixed.MatchString(arg)) {
			a.name(arg, a.attempt(client))
		}
	}
}

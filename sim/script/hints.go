package script

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/suggest"
)

const (
	noBranches = `steps have no conditions: after a refused "try" they are skipped up to the next attempt; ` +
		`"try or-continue" runs them anyway, and "try or-stop" skips later attempts too`
	noLoops = `steps have no loops: repeat the steps, or write "acquire", which waits for the lock`
	noSleep = `write "after 1s STEP" to delay a step, or "work 1s"`
)

// foreignVerbs maps words from programming languages to the way that works in a scenario.
var foreignVerbs = map[string]string{
	"if": noBranches, "else": noBranches, "unless": noBranches, "then": noBranches,
	"for": noLoops, "while": noLoops, "loop": noLoops, "repeat": noLoops, "retry": noLoops,
	"sleep": noSleep, "wait": noSleep,
	"lock": `write "acquire" or "try"`, "unlock": `write "release"`,
	"pause": `a pause is a fault, such as "fault pause A at 1s for 5s"`,
}

const serverFaults = `faults include "pause %[1]s at T for D" and, on most stores, "kill %[1]s at T"`

// misplaced explains a name that exists but does not fit where it is used, or returns "".
func (p *parser) misplaced(u use, known []string) string {
	name, nodes := u.name.Text, p.roster.nodes
	switch lower := strings.ToLower(name); {
	case u.kind == useClient && p.roster.hasNode(lower):
		return fmt.Sprintf("%s is a server, not a client: its "+serverFaults, lower)
	case u.kind == useClient && hasWord(p.scn.Stores, lower) && len(nodes) > 0:
		servers := fmt.Sprintf("%s is a store, not a client: its servers are %s, and their ", lower, strings.Join(nodes, ", "))
		return servers + fmt.Sprintf(serverFaults, nodes[0])
	case u.kind == useStore && slices.Contains(p.roster.clients, name):
		return fmt.Sprintf(`%s is a client, not a server: its faults include "crash %[1]s at T" and "pause %[1]s at T for D"`, name)
	case u.kind == useCommand && name == "SHOW":
		return `a SHOW counts as a SELECT: write "SELECT", and count both`
	case u.kind == useCommand && isForeignCommand(name) && suggest.DidYouMean(name, known) == "":
		return fmt.Sprintf(`unknown command %q: no built-in lock sends it; a lock of your own needs "kind=own"`, name)
	case u.kind == useCommand && (slices.Contains(verbNames, name) || suggest.DidYouMean(name, known) == ""):
		list := strings.Join(slices.Compact(slices.Sorted(slices.Values(known))), ", ")
		return fmt.Sprintf("unknown command %q: name a request that the client sends: %s", name, list)
	case u.kind == useLock && strings.Contains(name, "$"):
		return fmt.Sprintf(`unknown lock %q: a key takes only $i, the number of a group's member, as in "client W[3]: try on=job:$i"`, name)
	}
	return ""
}

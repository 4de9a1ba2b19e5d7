package whatif

import (
	"cmp"
	"regexp"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/script"
)

var parameter = regexp.MustCompile(`\$[\w-]+`)

// Plans returns each client's script as one line, by the client's name, with the values of
// params and a group member's number filled in.
func Plans(sc *script.Scenario, variant string, params map[string]string) map[string]string {
	plans := map[string]string{}
	for _, m := range sc.Members(variant, params) {
		line := strings.Join(slicex.Map(sc.StepsOf(m), func(s script.Step) string { return s.String() }), " · ")
		plans[m.Name] = parameter.ReplaceAllStringFunc(line, func(ref string) string { return cmp.Or(params[ref[1:]], ref) })
	}
	return plans
}

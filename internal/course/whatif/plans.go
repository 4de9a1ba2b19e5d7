package whatif

import (
	"cmp"
	"regexp"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/script"
)

var parameter = regexp.MustCompile(`\$[\w-]+`)

// Plans returns each client's script as one line, by the client's name, with the values of
// params and a group member's number filled in.
func Plans(sc *script.Scenario, variant string, params map[string]string) map[string]string {
	plans := map[string]string{}
	for _, m := range sc.Members(variant, params) {
		words := make([]string, len(m.Steps))
		for i, s := range sc.StepsOf(m) {
			words[i] = parameter.ReplaceAllStringFunc(s.String(), func(ref string) string { return cmp.Or(params[ref[1:]], ref) })
		}
		plans[m.Name] = strings.Join(words, " · ")
	}
	return plans
}

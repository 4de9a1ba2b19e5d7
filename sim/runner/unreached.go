package runner

import (
	"fmt"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/suggest"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// unreached reports faults whose place the run did not reach. A fault that silently
// does nothing would teach the wrong lesson.
func (x *execution) unreached() (errs script.Errors) {
	for _, f := range x.faults {
		if f.unreached() {
			errs = append(errs, script.Error{File: f.file, Pos: f.Place.Command.Pos, Msg: x.explainUnreached(f)})
		}
	}
	return errs
}

func (x *execution) explainUnreached(f *fault) string {
	command, sent := f.rule.Command, x.net.Places(f.rule.Actor)
	msg := fmt.Sprintf("variant %s never reaches this place: %s does not send %s", x.variant.Name.Text, f.rule.Actor, command)
	if f.rule.Nth > 1 {
		msg += fmt.Sprintf(" %d times", f.rule.Nth)
	}
	if len(sent) == 0 {
		return msg + "; it sends nothing"
	}
	return msg + "; it sends " + strings.Join(sent, ", ") + suggest.DidYouMean(command, sent)
}

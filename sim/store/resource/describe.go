package resource

import (
	"errors"
	"fmt"
	"io/fs"

	"github.com/lockstep-sim/lockstep/impl/fencing"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// request describes a message to the resource.
type request struct {
	command, text string
	short         []string
}

// request describes a command on the register; value and guard may be empty. The short forms
// omit the register, which the message's arrow points to.
func (r *Resource) request(command, value, guard string) request {
	text, short := command+" "+r.name, command
	switch {
	case command == "WRITE":
		text, short = text+" = "+value, command+" "+value
	case value != "":
		text, short = text+" "+value, command+" "+value
	}
	switch {
	case guard == "":
		return request{command, text, []string{short}}
	case value == "":
		return request{command, text + " " + guard, []string{short + " " + guard}}
	}
	return request{command, text + " " + guard, []string{short + " " + guard, value + ", " + guard, guard, short}}
}

// guard describes the token or mark on which a write depends, if any.
func (r *Resource) guard(w Writer) string {
	if _, ok := r.regs.(ByMark); ok && w != nil {
		return "if mark " + w.Owner()
	}
	if t := token(w); t != 0 {
		return fmt.Sprintf("token %d", t)
	}
	return ""
}

// refusal returns the reply to a request that failed, and its short form.
func refusal(err error) (reply string, short trace.Fact) {
	switch stale, _ := errors.AsType[*fencing.StaleError](err); {
	case stale != nil && stale.By != "":
		reply = fmt.Sprintf("token %d was used by %s", stale.Token, stale.By)
	case errors.Is(err, fencing.ErrStale):
		reply = "stale token"
	case errors.Is(err, fencing.ErrBegunSince):
		reply = fencing.ErrBegunSince.Error()
	case errors.Is(err, fencing.ErrNotBegun):
		reply = fencing.ErrNotBegun.Error()
	case errors.Is(err, fs.ErrExist):
		reply = "exists"
	default:
		return "error: " + err.Error(), trace.NewFact("reply-error")
	}
	return "rejected: " + reply, trace.NewFact("reply-rejected")
}

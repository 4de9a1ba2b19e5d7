package record

import "github.com/lockstep-sim/lockstep/sim/trace"

// Call is a call of a client's script into its lock. Stores use it to tell apart requests that look
// alike, such as the EXPIRE that completes a grant and the one that renews it.
type Call struct {
	Purpose trace.Purpose
	Lock    string // empty if the call is about all locks
}

// Enter notes the call that a client is in from this instant on; the zero Call means none.
func (r *Recorder) Enter(client string, c Call) { r.calls[client] = c }

// Calling returns the call that a client is in, or the zero Call.
func (r *Recorder) Calling(client string) Call { return r.calls[client] }

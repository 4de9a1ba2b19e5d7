package zkstore

import (
	"path"
	"strconv"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// modeOf returns the mode that the name of a node states, or "".
func modeOf(key string) trace.Mode {
	switch name := path.Base(key); {
	case strings.HasPrefix(name, "read-"):
		return trace.ModeRead
	case strings.HasPrefix(name, "write-"):
		return trace.ModeWrite
	}
	return ""
}

// sequenceDigits is the width to which the server pads a sequence number, including its sign.
const sequenceDigits = 10

// classify marks a node as an entry if its shown path ends with a sequence number.
func classify(c *trace.KeyChange, shown string) {
	prefix := strings.TrimRight(shown, "0123456789")
	digits := shown[max(len(prefix), len(shown)-sequenceDigits):]
	if strings.HasSuffix(prefix, "--") || strings.HasSuffix(prefix, "_-") { // the counter has overflowed
		digits = "-" + digits
	}
	if number, err := strconv.ParseInt(digits, 10, 64); err == nil && len(digits) >= sequenceDigits {
		c.Use, c.Queue, c.Number, c.Mode = trace.ObjectEntry, path.Dir(shown), number, modeOf(shown)
	}
}

// result returns the entries that a response lists, or nil if the request asks for no list.
func (s *Store) result(req state.Request, resp state.Response) *trace.Result {
	if req.Op != state.OpGetChildren && req.Op != state.OpGetChildren2 {
		return nil
	}
	r := &trace.Result{Count: len(resp.Children)}
	for _, child := range resp.Children[:min(r.Count, trace.MaxOwners)] {
		if e, ok := s.entries[req.Path+"/"+child]; ok {
			r.Owners = append(r.Owners, e.change.Session)
		}
	}
	return r
}

package script

import (
	"fmt"
	"time"
)

// leastUntil is the length of the shortest run.
const leastUntil = time.Millisecond

// checkLeast returns an error if s is not a duration or is shorter than least.
func checkLeast(s string, least time.Duration) error {
	if d, err := parseDuration(s); err != nil || d >= least {
		return err
	}
	return fmt.Errorf("duration %q is too short: at least %v", s, least)
}

// longEnough checks the duration just read for the named option or directive. A
// parameter's value is checked where it is set.
func (c *cursor) longEnough(name string, least time.Duration, v Value) {
	if c.failed {
		return
	}
	if _, ok := isRef(v.Text); ok {
		c.p.refs[len(c.p.refs)-1].least = least
		return
	}
	if err := checkLeast(v.Text, least); err != nil {
		c.fail(v.Pos, "%s: %v", name, err)
	}
}

// limits derives each parameter's minimum from the references to it.
func (p *parser) limits() {
	p.scn.least = map[string]time.Duration{}
	for _, r := range p.refs {
		p.scn.least[r.name] = max(p.scn.least[r.name], r.least)
	}
}

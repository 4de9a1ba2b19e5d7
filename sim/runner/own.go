package runner

import (
	"fmt"

	"github.com/lockstep-sim/lockstep/sim/ownlock"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// chooseOwn sets p.own for a variant with kind=own, or reports why the settings' lock does not fit.
func (p *plan) chooseOwn() error {
	if p.params["kind"] != ownlock.Kind {
		return nil
	}
	file := script.Printable(p.sc.File)
	if p.own = p.settings.Lock; p.own == nil {
		return &UsageError{file + ": kind=own needs the Go code of its lock: run the test that saved this file, or play the .json file beside it"}
	}
	if err := p.own.Check(); err != nil {
		return &UsageError{err.Error()}
	}
	if p.own.Store != p.store {
		return &UsageError{fmt.Sprintf("%s runs on %s, but the lock lives in %s", file, p.store, p.own.Store)}
	}
	return nil
}

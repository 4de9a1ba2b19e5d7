package runner

import (
	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/network"
	"github.com/lockstep-sim/lockstep/sim/record"
)

// Director watches one run from the inside, and can hold its clients back. A directed run is not judged, so its
// [Result] has only the fields Trace and SQL.
type Director interface {
	// Begin is called before the run's first step.
	Begin(Stage)
	// AtStep is called on a client's task when a step is due, and may wait. step counts from 0. delayed means that an
	// "at" or "after" of the step applies, and runs that the step is not skipped.
	AtStep(client string, step int, delayed, runs bool)
	// AtRequest is called on the task that is about to send a request, before any fault strikes. It may wait.
	AtRequest(client string, r *network.Request)
}

// Stage is a run as its [Director] sees it.
type Stage struct {
	Kernel   *kernel.Kernel
	Recorder *record.Recorder
	// DumpSQL returns the state of the database with the scenario's own SQL, or "".
	DumpSQL func() string
}

// direct connects the settings' director, if there is one.
func (x *execution) direct() {
	if d := x.settings.Director; d != nil {
		x.stage.AtStep = d.AtStep
		x.net.OnSend(d.AtRequest)
		d.Begin(Stage{Kernel: x.k, Recorder: x.rec, DumpSQL: x.stage.DumpSQL})
	}
}

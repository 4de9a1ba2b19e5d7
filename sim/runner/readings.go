package runner

import (
	"math"
	"time"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// noteOffset records and returns the offset that a fault gives a clock.
func (x *execution) noteOffset(f *fault) time.Duration {
	by := x.optional(f.By)
	x.rec.SetReading(trace.Reading{Actor: f.Target.Text, Meter: trace.MeterOffset, Value: int64(by)})
	return by
}

// noteJump records and returns the jump of a clock.
func (x *execution) noteJump(f *fault, by time.Duration) time.Duration {
	x.rec.AddReading(trace.Reading{Actor: f.Target.Text, Meter: trace.MeterJumps, Value: int64(by)})
	return by
}

// noteDrift records and returns the rate that a fault gives a clock.
func (x *execution) noteDrift(f *fault) float64 {
	rate := x.rate(f)
	gain := int64(math.Round(rate * float64(time.Second)))
	x.rec.SetReading(trace.Reading{Actor: f.Target.Text, Meter: trace.MeterDrift, Value: gain})
	return rate
}

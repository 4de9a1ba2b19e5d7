package record

import (
	"slices"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// readings holds the readings of a run's actors. A run has only a few.
type readings struct {
	latest  []trace.Reading
	pending []trace.Reading // not yet recorded
}

// SetReading notes a reading. If it has changed, the next event carries it.
func (r *Recorder) SetReading(now trace.Reading) {
	if all := &r.readings; all.valueOf(now) != now.Value {
		all.latest, all.pending = withReading(all.latest, now), withReading(all.pending, now)
	}
}

// AddReading is like [Recorder.SetReading], but adds the value to the latest one.
func (r *Recorder) AddReading(change trace.Reading) {
	change.Value += r.readings.valueOf(change)
	r.SetReading(change)
}

func (all *readings) valueOf(meter trace.Reading) int64 {
	if i := indexOfMeter(all.latest, meter); i >= 0 {
		return all.latest[i].Value
	}
	return 0
}

func withReading(list []trace.Reading, now trace.Reading) []trace.Reading {
	if i := indexOfMeter(list, now); i >= 0 {
		list[i] = now
		return list
	}
	return append(list, now)
}

func indexOfMeter(list []trace.Reading, r trace.Reading) int {
	return slices.IndexFunc(list, func(o trace.Reading) bool {
		return o.Meter == r.Meter && o.Actor == r.Actor && o.Lock == r.Lock
	})
}

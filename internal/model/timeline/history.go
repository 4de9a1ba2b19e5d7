package timeline

import "sort"

// history stores a value's changes, so a crowd of mostly idle clients costs one entry
// per change instead of one per client and step.
type history[T any] []change[T]

type change[T any] struct {
	step  int
	value T
}

// set records the value from step on. Steps must not decrease.
func (h *history[T]) set(step int, value T) { *h = append(*h, change[T]{step, value}) }

// at returns the value after step, or the zero value before the first change.
func (h history[T]) at(step int) (value T) {
	if i := sort.Search(len(h), func(i int) bool { return h[i].step > step }); i > 0 {
		return h[i-1].value
	}
	return value
}

package scene

import (
	"encoding/json"
	"reflect"
	"sort"
)

// Track lists the changes of a value in the order of their steps.
type Track[T any] []Change[T]

// Change is the value from one step on.
type Change[T any] struct {
	Step  int
	Value T
}

// MarshalJSON writes [step, value].
func (c Change[T]) MarshalJSON() ([]byte, error) { return json.Marshal([]any{c.Step, c.Value}) }

// At returns the value after a step, or the zero value before the first change.
func (t Track[T]) At(step int) (value T) {
	if i := sort.Search(len(t), func(i int) bool { return t[i].Step > step }); i > 0 {
		return t[i-1].Value
	}
	return value
}

// Set records the value from step on, if it differs. Steps must not decrease.
func (t *Track[T]) Set(step int, value T) {
	if !reflect.DeepEqual(t.At(step), value) {
		*t = append(*t, Change[T]{step, value})
	}
}

// MarshalJSON writes one array for each field, which halves the size. Events are stored
// as differences, so that they compress.
func (s Steps) MarshalJSON() ([]byte, error) {
	columns := map[string][]any{}
	event := 0
	for _, step := range s {
		step.Event, event = step.Event-event, step.Event
		for field, value := range reflect.ValueOf(step).Fields() {
			name := field.Tag.Get("json")
			columns[name] = append(columns[name], value.Interface())
		}
	}
	return json.Marshal(columns)
}

// intern returns the index of the value known by key, and appends it to list if it is new.
func intern[K comparable, T any](list *[]T, index map[K]int, key K, value T) int {
	i, known := index[key]
	if !known {
		i, index[key] = len(*list), len(*list)
		*list = append(*list, value)
	}
	return i
}

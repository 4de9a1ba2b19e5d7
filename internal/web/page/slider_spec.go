package page

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/lessonid"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/course/lessondata"
	"github.com/lockstep-sim/lockstep/lessons"
)

// sliderSpec is an entry of lessondata/sliders.json: a sentence about a lesson, with one value
// to move and a switch between two variants.
type sliderSpec struct {
	Given   i18n.Text       // what stays the same; $name stands for a parameter of the scenario
	Slide   i18n.Text       // the first half of the sentence; %s stands for the value
	Switch  i18n.Text       // the second half, which an option completes
	Options [2]sliderOption // the mistake first

	// Set lists the parameters to change, or Fault is a line that replaces the scenario's faults
	// of its kind. In both, %s stands for a value.
	Set, Fault string
	// Values lists the positions, with a star at the first one to show. A position with several
	// values, such as 2ms/4ms, shows the first.
	Values string
	AxisMS float64 // the length of the figure's axis
}

// sliderOption is one side of a slider's switch.
type sliderOption struct {
	Variant string
	Text    i18n.Text
}

// sliderValue is what a run gets at one position of a slider.
type sliderValue struct {
	Value string   // as the scenario language writes it
	Set   []string // as the flag --set takes them
	Fault string   // may be empty
	Start bool
}

var sliderSpecs = sync.OnceValue(func() (byShortID map[string]sliderSpec) {
	lessondata.MustDecode("sliders", &byShortID)
	return byShortID
})

// sliderOf returns the slider of a lesson, and whether it has one.
func sliderOf(id string) (sliderSpec, bool) {
	s, ok := sliderSpecs()[lessonid.Short(id)]
	return s, ok && slices.Contains(lessons.Path(), id)
}

// positions returns the values from left to right.
func (s sliderSpec) positions() (list []sliderValue) {
	for word := range strings.FieldsSeq(s.Values) {
		word, start := strings.CutPrefix(word, "*")
		values := slicex.Map(strings.Split(word, "/"), func(value string) any { return value })
		p := sliderValue{Value: fmt.Sprint(values[0]), Start: start}
		if s.Fault != "" {
			p.Fault = fmt.Sprintf(s.Fault, values...)
		} else {
			p.Set = strings.Fields(fmt.Sprintf(s.Set, values...))
		}
		list = append(list, p)
	}
	return list
}

package cli

import (
	"errors"
	"fmt"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/course/matrix"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// openScenario opens a lesson, a file, or a run of the matrix.
func openScenario(name string) (*script.Scenario, error) {
	if strings.HasPrefix(name, matrix.Prefix) && !scenarios.IsFile(name) {
		return matrix.Load(name)
	}
	sc, err := scenarios.Open(name)
	if _, invalid := errors.AsType[script.Errors](err); invalid && isRecording(name) {
		err = fmt.Errorf("%s is JSON, not a scenario: play, export and web open a recorded run", script.Printable(name))
	}
	return sc, err
}

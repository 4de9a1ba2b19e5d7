package cli_test

// The tests of this folder run the whole program.
import _ "github.com/lockstep-sim/lockstep/internal/extras/commands"

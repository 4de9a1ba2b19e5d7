// "lockstep practice check" builds and runs this program. Your work belongs in ../lock.go.
package main

import (
	mylock "github.com/lockstep-sim/lockstep/exercise"
	"github.com/lockstep-sim/lockstep/internal/practice/judge"
)

func main() { judge.Main(3, judge.Adapt(mylock.New)) }

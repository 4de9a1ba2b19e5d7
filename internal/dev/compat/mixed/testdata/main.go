// Command worker serves one lock on standard input and output: worker KIND ADDRESS.
package main

import (
	"context"
	"os"

	"github.com/lockstep-sim/lockstep/internal/dev/compat/mixed"
)

func main() { mixed.Serve(context.Background(), os.Args[1], os.Args[2], os.Stdin, os.Stdout) }

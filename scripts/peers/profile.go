package main

import (
	"context"
	"errors"
	"os"
	"runtime/pprof"
)

// profiled runs f and writes a CPU profile of it to the named file, if there is a name.
func profiled(name string, f func() error) error {
	if name == "" {
		return f()
	}
	file, err := os.Create(name)
	if err != nil {
		return err
	}
	if err = pprof.StartCPUProfile(file); err == nil {
		err = f()
		pprof.StopCPUProfile()
	}
	return errors.Join(err, file.Close())
}

// label tags the profile samples of this goroutine, and of those it starts, until the
// returned function is called.
func label(ctx context.Context, load, contender string) func() {
	pprof.SetGoroutineLabels(pprof.WithLabels(ctx, pprof.Labels("case", load+"/"+contender)))
	return func() { pprof.SetGoroutineLabels(ctx) }
}

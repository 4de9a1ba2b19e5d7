package realserver

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"sync"
)

// An Owner decides how long a server runs, and fails if it does not start.
// Every test is an Owner; [Start] makes one for a program.
type Owner interface {
	Context() context.Context
	Cleanup(func())
	Fatalf(format string, args ...any)
	Helper()
}

// Start calls setUp with an Owner whose servers run until stop is called. If a
// server does not start or setUp fails, Start stops the others itself.
func Start(ctx context.Context, setUp func(Owner) error) (stop func() error, err error) {
	p := &program{ctx: ctx}
	p.run(func() { p.err = setUp(p) })
	if p.err != nil {
		return nil, p.stop()
	}
	return p.stop, nil
}

// program is an Owner outside of tests.
type program struct {
	ctx      context.Context
	cleanups []func()
	err      error
}

func (p *program) Context() context.Context { return p.ctx }
func (p *program) Cleanup(f func())         { p.cleanups = append(p.cleanups, f) }
func (p *program) Helper()                  {}

func (p *program) Fatalf(format string, args ...any) {
	p.err = errors.Join(p.err, fmt.Errorf(format, args...))
	runtime.Goexit()
}

// run calls f on a goroutine of its own, which Fatalf may end.
func (p *program) run(f func()) {
	var running sync.WaitGroup
	running.Go(f)
	running.Wait()
}

func (p *program) stop() error {
	for _, f := range slices.Backward(p.cleanups) {
		p.run(f)
	}
	return p.err
}

// must fails the owner if err is not nil.
func must(o Owner, err error) {
	o.Helper()
	if err != nil {
		o.Fatalf("%v", err)
	}
}

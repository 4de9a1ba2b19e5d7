package testbed

import (
	"context"
	"fmt"
	"strconv"
	"time"

	"github.com/lockstep-sim/lockstep/sim/internal/twin/locks"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

const (
	perFile  = "per-file" // the option of work that makes it copy files
	maxFiles = 1000       // each is a step of the run
)

// copyFiles works through the loop in impl/plain. The last file takes what remains of the step's duration.
func (c *Client) copyFiles(ctx context.Context, s *Step) error {
	left, each := MustDuration(s.Args[0]), MustDuration(s.Options[perFile])
	if each <= 0 || left/each > maxFiles {
		return cannot(fmt.Sprintf("%s= must divide the work into at most %d files", perFile, maxFiles))
	}
	var names []string
	for start := time.Duration(0); start < left; start += each {
		names = append(names, strconv.Itoa(len(names)+1))
	}
	copyFile := func(name string) error {
		c.x.rec.Add(trace.Event{Actor: c.Name, Kind: trace.KindNote, Fact: trace.NewFact("copies-file", name, len(names))})
		d := min(each, left)
		left -= d
		return c.clk.Sleep(background, d)
	}
	var err error
	if s.flag("until-lost") {
		err = locks.FilesUntilLostCopyAll(ctx, names, copyFile)
	} else {
		err = locks.FilesCopyAll(ctx, names, copyFile)
	}
	if err == nil && s.flag("fail") {
		return errWorkFailed
	}
	return err
}

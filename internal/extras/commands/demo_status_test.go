package commands

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/cli"
	"github.com/lockstep-sim/lockstep/internal/extras/demo"
	"github.com/lockstep-sim/lockstep/internal/extras/demo/contest"
)

func TestALostUpdateUnderTheLockGivesStatus1(t *testing.T) {
	for _, tt := range []struct {
		value int64
		err   error
		want  int
	}{
		{10, nil, statusOK}, {9, nil, statusDiffers}, {9, errors.New("the disk is full"), statusUsage},
	} {
		run := func(context.Context, demo.Options) (contest.Snapshot, error) {
			return contest.Snapshot{Increments: 10, Value: tt.value}, tt.err
		}
		var stderr strings.Builder
		a := &app{&cli.App{ErrOut: &stderr}}
		if got := a.Status(t.Context(), runDemo(t.Context(), demo.Options{}, run)); got != tt.want {
			t.Errorf("%+v: status %d, stderr %q", tt, got, &stderr)
		}
	}
}

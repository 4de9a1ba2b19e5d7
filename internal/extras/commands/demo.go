package commands

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/lockstep-sim/lockstep/internal/backend"
	"github.com/lockstep-sim/lockstep/internal/cli"
	"github.com/lockstep-sim/lockstep/internal/extras/demo"
	"github.com/lockstep-sim/lockstep/internal/extras/demo/contest"
)

const demoLong = `Let workers compete for a real lock to increment a counter. Each worker reads
the counter, waits briefly and writes it back. An overlap loses an update.

NAME starts an embedded server: redis, table (sqlite), row, zookeeper (zk), etcd
or consul. To use your own, give a URL with a scheme such as consul, etcd,
mysql, postgres, redis, rediss, redlock, sqlite or zk. A database's URL selects
the lock table; for the row lock, put "row" before the URL of PostgreSQL.
The demo releases its lock, "lockstep-demo", but may leave an empty node or a
table behind.

The report shows:
  wait        time from asking for the lock to getting it, or to the end
  hand-off    time from one worker's Release until another has the lock
  to itself   how often the lock went back to the worker that just released it
  requests    requests per lock and unlock, alone and under contention,
              including waits and renewals (embedded servers only)

Press ctrl-C or q to stop early and see the result so far.

Exit status: 0 if no update was lost, 1 if one was (try --no-lock), 2 for wrong
usage or an unusable server.`

const demoExample = `  lockstep demo redis
  lockstep demo redis --no-lock
  lockstep demo zookeeper --workers 20 --duration 10s
  lockstep demo row postgres://user@localhost/app
  lockstep demo postgres://user@localhost/app --ttl 5s --plain`

func (a *app) demoCommand() *cobra.Command {
	const maxWorkers = 500
	o := demo.Options{Workers: 8, Duration: 5 * time.Second, Out: a.Out, Warn: a.Warn}
	var plain bool
	cmd := &cobra.Command{
		Use:               "demo NAME|URL",
		Short:             "Let workers compete for a real lock",
		Long:              demoLong,
		Example:           demoExample,
		Args:              oneBackend,
		Annotations:       map[string]string{cli.TakesURL: "yes"},
		ValidArgsFunction: cli.FirstOnly(cobra.FixedCompletions(backend.Names(), cobra.ShellCompDirectiveNoFileComp)),
	}
	cmd.Flags().Func("workers", "run `N` workers, 1 to 500 (default 8)", countUpTo(maxWorkers, &o.Workers))
	cmd.Flags().Func("duration", "run for this `TIME`, such as 10s (default 5s)", positiveDuration(&o.Duration))
	cmd.Flags().Func("ttl", "lease `TIME`, such as 10s (default: depends on the lock)", positiveDuration(&o.TTL))
	cmd.Flags().BoolVar(&o.NoLock, "no-lock", false, "run without the lock to see updates get lost")
	cmd.Flags().BoolVar(&plain, "plain", false, "print plain lines instead of the live view")
	for _, name := range []string{"workers", "duration", "ttl"} {
		cli.CompleteFunc(cmd, name, cobra.NoFileCompletions)
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		o.Target, o.Row = args[len(args)-1], isRowAndURL(args)
		o.Live = !plain && a.Terminal()
		ctx, cancel := context.WithCancel(cmd.Context())
		defer cancel()
		a.Out.OnClose = cancel
		return runDemo(ctx, o, demo.Run)
	}
	return cmd
}

// oneBackend never quotes an argument, since any of them may be a password.
func oneBackend(_ *cobra.Command, args []string) error {
	switch {
	case len(args) == 0:
		return errors.New("demo needs the name of a backend, such as redis, or a URL")
	case len(args) > 1 && !isRowAndURL(args):
		return fmt.Errorf(`demo takes one backend, not %d: give a name, a URL, or "row URL"`, len(args))
	}
	return nil
}

func isRowAndURL(args []string) bool {
	return len(args) == 2 && backend.IsRow(args[0]) && strings.Contains(args[1], ":")
}

// runDemo runs a demo and turns lost updates into an error.
func runDemo(ctx context.Context, o demo.Options, run func(context.Context, demo.Options) (contest.Snapshot, error)) error {
	result, err := run(ctx, o)
	if text := demo.Loss(o, result); err == nil && text != "" {
		return cli.NegativeResult(text)
	}
	return err
}

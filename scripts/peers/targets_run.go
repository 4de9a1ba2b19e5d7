package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"runtime"
	"slices"
)

// runTargets measures what the selected targets need and prints the verdicts.
func runTargets(ctx context.Context, w io.Writer, o options) error {
	ts := slices.DeleteFunc(slices.Clone(targets), func(t target) bool {
		return !selected(o.only, t.backend, t.contender)
	})
	if len(ts) == 0 {
		return errors.New("-only selects no target; targets use lockstep on redis and on the -nofsync backends")
	}
	s, versions := samples{}, runtime.Version()
	for _, b := range backends {
		if !slices.ContainsFunc(ts, func(t target) bool { return t.backend == b.name }) {
			continue
		}
		version, err := s.collect(ctx, b, ts, o)
		if err != nil {
			return fmt.Errorf("%s: %w", b.name, err)
		}
		versions += ", " + version
	}
	fmt.Fprintf(w, "%d run(s) on %d core(s): %s.\n", o.runs, runtime.NumCPU(), versions)
	fmt.Fprintf(w, "Uncontended: %d rounds of %v. Contended: %d clients, holds of %v, for %v.\n\n",
		o.rounds, o.slice, o.contenders, o.hold, o.handoff)
	return writeTargets(w, ts, s)
}

// needed returns the entries of a backend that the targets measure under a load.
func needed(ts []target, backend string, l load) []entry {
	return slices.DeleteFunc(selectEntries(backend, nil), func(e entry) bool {
		return !slices.ContainsFunc(ts, func(t target) bool {
			isFloor := l <= distant && e.name == floorName
			return t.backend == backend && t.metric.load == l && (isFloor || slices.Contains(t.contenders(), e.name))
		})
	})
}

// collect takes all runs on one server and returns its version. Every run has new clients.
func (s samples) collect(ctx context.Context, b backend, ts []target, o options) (string, error) {
	srv, err := startBackend(ctx, b)
	if err != nil {
		return "", err
	}
	defer srv.stop()
	relay, err := startDelay(srv.addr)
	if err != nil {
		return "", err
	}
	defer relay.Close()
	far := *srv
	far.addr = relay.Addr().String()
	warm := b.warm
	for run := range o.runs {
		progress("%s: run %d of %d", b.name, run+1, o.runs)
		for l, srv := range []*server{alone: srv, distant: &far} {
			results, _, err := measureUncontended(ctx, srv, needed(ts, b.name, load(l)), o.rounds, o.slice, warm)
			if err != nil {
				return "", err
			}
			warm = turn // later measurements only need to warm their clients
			for name, u := range results {
				s.add(measurement{b.name, name, load(l)}, &Result{Uncontended: u})
			}
		}
		s.contend(ctx, srv, needed(ts, b.name, relayed), relayed, o.relay())
		s.contend(ctx, srv, needed(ts, b.name, crowded), crowded, o.crowd())
	}
	return srv.version, ctx.Err()
}

func (s samples) contend(ctx context.Context, srv *server, es []entry, l load, c contest) {
	for _, e := range es {
		h, err := measureHandoff(ctx, srv, e, c)
		r := &Result{Relay: h}
		if err != nil {
			r.Error = err.Error()
		}
		s.add(measurement{e.backend, e.name, l}, r)
	}
}

func (s samples) add(m measurement, r *Result) { s[m] = append(s[m], r) }

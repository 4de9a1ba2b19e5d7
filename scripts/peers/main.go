// Command peers measures distributed-lock libraries against one another and against the bare requests of
// their backends. See README.md.
package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"syscall"
)

func main() {
	serveIfEtcd()
	exitOn(run(parse()))
}

func exitOn(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, "peers:", err)
		os.Exit(1)
	}
}

func run(o options) error {
	if o.show != nil {
		r, err := readReports(o.show)
		if err == nil {
			r.writeMarkdown(os.Stdout)
		}
		return err
	}
	if o.list {
		for _, b := range backends {
			for _, e := range selectEntries(b.name, nil) {
				fmt.Println(e.fullName())
			}
		}
		return nil
	}
	if o.pin {
		if err := pinToOneCore(); err != nil {
			return err
		}
	}
	ctx, cancel := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer cancel()
	ctx, cancelLimit := context.WithTimeout(ctx, o.limit)
	defer cancelLimit()
	return profiled(o.cpuprofile, func() error {
		if o.targets {
			return runTargets(ctx, os.Stdout, o)
		}
		return runComparison(ctx, o)
	})
}

// runComparison measures every selected contender once and prints the report.
func runComparison(ctx context.Context, o options) error {
	report := newReport(o)
	for _, b := range backends {
		es := selectEntries(b.name, o.only)
		if len(es) == 0 {
			continue
		}
		br, err := measure(ctx, b, es, o)
		if err != nil {
			return err
		}
		report.Backends = append(report.Backends, br)
	}
	if o.json {
		return report.writeJSON(os.Stdout)
	}
	report.writeMarkdown(os.Stdout)
	return nil
}

// measure starts one backend, takes all measurements on it, and stops it. A contender that fails in the
// hand-off is reported as failed and does not end the run.
func measure(ctx context.Context, b backend, es []entry, o options) (*BackendReport, error) {
	progress("%s: starting", b.name)
	srv, err := startBackend(ctx, b)
	if err != nil {
		return nil, err
	}
	defer srv.stop()
	br := &BackendReport{Name: b.name, About: b.about, Version: srv.version}
	progress("%s: %s; uncontended, %d contenders", b.name, srv.version, len(es))
	uncontended, rtt, err := measureUncontended(ctx, srv, es, o.rounds, o.slice, b.warm)
	if err != nil {
		return nil, fmt.Errorf("%s: uncontended: %w", b.name, err)
	}
	br.RTT = micros(rtt)
	for _, e := range es {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		progress("%s: hand-off", e.fullName())
		result := &Result{Name: e.name, Uncontended: uncontended[e.name]}
		if result.Handoff, err = measureHandoff(ctx, srv, e, o.greedy()); err == nil {
			result.Relay, err = measureHandoff(ctx, srv, e, o.relay())
		}
		if err != nil {
			result.Error = "hand-off: " + err.Error()
		}
		br.Results = append(br.Results, result)
	}
	return br, nil
}

func progress(format string, args ...any) { fmt.Fprintf(os.Stderr, format+"\n", args...) }

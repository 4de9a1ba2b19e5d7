package main

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

// Report is one run of this program.
type Report struct {
	Date         string            `json:"date"`
	Runs         int               `json:"runs,omitempty"` // whose median this is; 0 for a single run
	Go           string            `json:"go"`
	Cores        int               `json:"cores"` // that the run used
	Modules      map[string]string `json:"modules"`
	Rounds       int               `json:"rounds"`
	SliceMS      float64           `json:"slice_ms"`
	Contenders   int               `json:"contenders"`
	HoldMS       float64           `json:"hold_ms"`
	HandoffS     float64           `json:"handoff_s"`
	FdatasyncP50 float64           `json:"fdatasync_p50_us"` // 4 KiB appended and synced where the servers write
	Backends     []*BackendReport  `json:"backends"`
}

// BackendReport holds the results of one server.
type BackendReport struct {
	Name    string    `json:"name"`
	About   string    `json:"about"`
	Version string    `json:"version"`
	RTT     float64   `json:"round_trip_p50_us"` // the cheapest request that the server answers
	Results []*Result `json:"results"`
}

// Result holds the figures of one contender. Error explains any that are missing.
type Result struct {
	Name        string       `json:"name"`
	Uncontended *Uncontended `json:"uncontended,omitempty"`
	Handoff     *Handoff     `json:"handoff,omitempty"` // the releaser asks again at once
	Relay       *Handoff     `json:"relay,omitempty"`   // the releaser lets another one go first
	Error       string       `json:"error,omitempty"`
}

// measured are the modules whose versions belong with the numbers.
var measured = []string{
	"github.com/go-redsync/redsync/v4", "github.com/bsm/redislock", "github.com/redis/rueidis",
	"github.com/redis/go-redis/v9", "go.etcd.io/etcd/client/v3", "go.etcd.io/etcd/server/v3",
	"github.com/go-zookeeper/zk", "github.com/jackc/pgx/v5",
}

func newReport(o options) *Report {
	r := &Report{
		Date: time.Now().Format(time.DateOnly), Go: runtime.Version(),
		Cores: runtime.NumCPU(), Modules: map[string]string{},
		Rounds: o.rounds, SliceMS: float64(o.slice) / 1e6,
		Contenders: o.contenders, HoldMS: float64(o.hold) / 1e6, HandoffS: o.handoff.Seconds(),
		FdatasyncP50: micros(fdatasync()),
	}
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, m := range info.Deps {
			if slices.Contains(measured, m.Path) {
				r.Modules[m.Path] = m.Version
			}
		}
	}
	return r
}

// fdatasync returns the median time to append 4 KiB to a file and sync it; 0 on an error.
func fdatasync() time.Duration {
	f, err := os.CreateTemp("", "peers-fsync-")
	if err != nil {
		return 0
	}
	defer os.Remove(f.Name())
	defer f.Close()
	var took []time.Duration
	block := make([]byte, 4096)
	for range 200 {
		start := time.Now()
		if _, err := f.Write(block); err != nil {
			return 0
		}
		if err := unix.Fdatasync(int(f.Fd())); err != nil {
			return 0
		}
		took = append(took, time.Since(start))
	}
	return quantile(took, 0.5)
}

func (r *Report) writeJSON(w io.Writer) error {
	e := json.NewEncoder(w)
	e.SetIndent("", "  ")
	e.SetEscapeHTML(false)
	return e.Encode(r)
}

// writeMarkdown prints the report as Markdown tables.
func (r *Report) writeMarkdown(w io.Writer) {
	what := "Run"
	if r.Runs > 1 {
		what = fmt.Sprintf("Median of %d runs", r.Runs)
	}
	fmt.Fprintf(w, "%s of %s: %s, %d core(s), %d rounds of %.0f ms; hand-off with %d clients, %.0f ms holds, %.0f s; fdatasync of 4 KiB p50 %.0f µs.\n",
		what, r.Date, r.Go, r.Cores, r.Rounds, r.SliceMS, r.Contenders, r.HoldMS, r.HandoffS, r.FdatasyncP50)
	for _, m := range slices.Sorted(maps.Keys(r.Modules)) {
		fmt.Fprintf(w, "%s %s; ", m, r.Modules[m])
	}
	fmt.Fprint(w, "\n\n### Uncontended: one client\n\n")
	fmt.Fprintln(w, "| backend | contender | pairs/s | × floor (quartiles of the rounds) | p50 µs | p99 µs | requests per pair | the server counted, per pair |")
	fmt.Fprintln(w, "|---|---|--:|--:|--:|--:|--:|---|")
	r.each(func(b *BackendReport, x *Result) {
		if u := x.Uncontended; u != nil {
			fmt.Fprintf(w, "| %s | %s | %.0f | %s | %.0f | %.0f | %.2f | %s |\n",
				b.Name, x.Name, u.OpsPerSecond, u.ratio(), u.P50, u.P99, u.Requests, u.Detail)
		}
	})
	fmt.Fprintf(w, "\n### Hand-off: %d clients on one key, each asks again at once\n\n", r.Contenders)
	fmt.Fprintln(w, "| backend | contender | grants/s | gap mean µs | gap p99 µs | to itself | min/max grants | longest wait ms | requests per grant |")
	fmt.Fprintln(w, "|---|---|--:|--:|--:|--:|--:|--:|--:|")
	r.each(func(b *BackendReport, x *Result) {
		if h := x.Handoff; h != nil {
			fmt.Fprintf(w, "| %s | %s | %.0f | %.0f | %.0f | %.0f %% | %d/%d = %.2f | %.0f | %.1f |\n", b.Name, x.Name,
				h.GrantsPerSecond, h.GapMean, h.GapP99, 100*h.SelfShare, h.MinGrants, h.MaxGrants, h.Fairness, h.LongestMS, h.Requests)
		}
	})
	fmt.Fprintf(w, "\n### Relay: %d clients on one key, the releaser lets another one go first\n\n", r.Contenders)
	fmt.Fprintln(w, "| backend | contender | grants/s | gap mean µs | gap p50 µs | gap p99 µs | from the call of the release, mean µs | min/max grants | longest wait ms | requests per grant |")
	fmt.Fprintln(w, "|---|---|--:|--:|--:|--:|--:|--:|--:|--:|")
	r.each(func(b *BackendReport, x *Result) {
		if h := x.Relay; h != nil {
			fmt.Fprintf(w, "| %s | %s | %.0f | %.0f | %.0f | %.0f | %.0f | %d/%d = %.2f | %.0f | %.1f |\n", b.Name, x.Name,
				h.GrantsPerSecond, h.GapMean, h.GapP50, h.GapP99, h.FromCall, h.MinGrants, h.MaxGrants, h.Fairness, h.LongestMS, h.Requests)
		}
	})
	fmt.Fprint(w, "\n### Backends\n\n| backend | server | what | round trip p50 µs |\n|---|---|---|--:|\n")
	for _, b := range r.Backends {
		fmt.Fprintf(w, "| %s | %s | %s | %.0f |\n", b.Name, b.Version, b.About, b.RTT)
	}
	r.writeFaults(w)
}

// writeFaults prints what went wrong.
func (r *Report) writeFaults(w io.Writer) {
	grants, violations := 0, 0
	r.each(func(b *BackendReport, x *Result) {
		if x.Error != "" {
			fmt.Fprintf(w, "\n%s/%s failed: %s\n", b.Name, x.Name, x.Error)
		}
		for _, h := range []*Handoff{x.Handoff, x.Relay} {
			if h == nil {
				continue
			}
			grants += h.Grants
			violations += h.Violations
			if h.Violations+h.Errors > 0 {
				name := map[bool]string{true: "hand-off", false: "relay"}[h == x.Handoff]
				fmt.Fprintf(w, "\n%s/%s: %s: %d violations, %d errors: %s\n", b.Name, x.Name, name, h.Violations, h.Errors, h.FirstError)
			}
		}
	})
	fmt.Fprintf(w, "\nViolations of mutual exclusion: %d in %d contended grants", violations, grants)
	if r.Runs > 1 {
		fmt.Fprint(w, " a run")
	}
	fmt.Fprintln(w, ".")
}

func (r *Report) each(f func(*BackendReport, *Result)) {
	for _, b := range r.Backends {
		for _, x := range b.Results {
			f(b, x)
		}
	}
}

func (u *Uncontended) ratio() string {
	if u.ToFloor == 0 {
		return "–"
	}
	return fmt.Sprintf("%.2f (%.2f–%.2f)", u.ToFloor, u.ToFloorQ1, u.ToFloorQ3)
}

// String lists the counters by name.
func (c counts) String() string {
	var parts []string
	for _, k := range slices.Sorted(maps.Keys(c)) {
		if c[k] != 0 {
			parts = append(parts, fmt.Sprintf("%s %.4g", k, c[k]))
		}
	}
	return strings.Join(parts, ", ")
}

package search

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/base/suggest"
	"github.com/lockstep-sim/lockstep/sim/ownlock"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/story"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Workload is a story without deviations, and its run.
type Workload struct {
	// Name is, for example, "turns", "fenced" or "unfenced"; for a scenario, its variant.
	Name string
	Outcome
	// Classes lists the deviations that suit the workload and that its store can suffer.
	Classes []story.Class

	early   []story.Class
	setting i18n.Text
}

// Workloads returns the subject's workloads, each run once. A panic or a stuck
// run is reported in the workload's outcome, and a stuck run ends the list.
func (s Subject) Workloads(ctx context.Context) ([]*Workload, error) {
	if s.isScenario() {
		return s.scenarioWorkloads(ctx)
	}
	if _, known := script.Kinds[s.Kind]; !known {
		return nil, fmt.Errorf("unknown kind of lock %q%s", s.Kind, suggest.DidYouMean(s.Kind, slices.Sorted(maps.Keys(script.Kinds))))
	}
	var out []*Workload
	for _, t := range catalogue {
		if !t.suits(ReferenceOf(s.Kind)) || s.leavesOut(t.name) {
			continue
		}
		base := s.Settings
		var err error
		if base.Scenario, err = t.scenario(s); err != nil {
			return nil, err
		}
		w, err := t.start(ctx, base)
		switch {
		case err != nil && (len(out) == 0 || ctx.Err() != nil || errors.Is(err, ownlock.ErrDriver)):
			return nil, err
		case err != nil, w.Err == nil && (t.name == fenced && !hasTokens(w.Trace) || t.name == renewals && w.outlivesFixedLease()):
			continue
		case w.Err == nil && t.name == fullLease && s.isLibrary() && !tellsDeadline(w.Trace):
			continue
		}
		if out = append(out, w); w.stuck() {
			break
		}
	}
	return out, nil
}

func (s Subject) scenarioWorkloads(ctx context.Context) ([]*Workload, error) {
	base, err := clientsOnly(s.Settings)
	if err != nil {
		return nil, err
	}
	if l := libraryOf(base); l != nil && l.TTL > 0 {
		base = withParam(base, "ttl", l.TTL)
	}
	t := template{name: variantOf(base).Name.Text, early: AllClasses}
	w, err := t.start(ctx, base)
	if err != nil {
		return nil, err
	}
	return []*Workload{w}, nil
}

// start runs a workload without deviations.
func (t template) start(ctx context.Context, base runner.Settings) (*Workload, error) {
	w := &Workload{Name: t.name, Outcome: Play(ctx, story.Story{Base: base}), early: t.early, setting: t.setting}
	switch verdict, _ := mishap(w.Err); {
	case w.driverFailure() != nil:
		return nil, w.driverFailure()
	case verdict != "":
	case w.Err != nil:
		return nil, w.Err
	case t.earlyOnly:
		w.Classes = t.early
	default:
		w.Classes = slicex.Filter(AllClasses, func(c story.Class) bool {
			return (slices.Contains(Classes, c) || slices.Contains(t.early, c)) && w.supports(ctx, c)
		})
	}
	return w, nil
}

// supports reports whether the store supports a class. The runner refuses a fault before
// the run begins, so one step is enough to find out.
func (w *Workload) supports(ctx context.Context, class story.Class) bool {
	if !ClassOf(class).optional {
		return true
	}
	candidates := w.Candidates(class)
	if len(candidates) == 0 {
		return false
	}
	probe := w.Story.With(candidates[0].Deviation)
	probe.Base.Limits.Steps = 1
	_, err := probe.Run(ctx)
	return !is[script.Errors](err)
}

func hasTokens(t *trace.Trace) bool {
	return firstEvent(t, func(e *trace.Event) bool { return e.Write != nil && e.Write.Token != 0 }) != nil
}

// outlivesFixedLease reports whether the work outlasts a lease that was never extended.
func (w *Workload) outlivesFixedLease() bool {
	var first int64
	for e := range events(w.Trace) {
		for _, b := range e.Beliefs {
			if first = cmp.Or(first, b.Until); b.Until > first {
				return false
			}
		}
	}
	return first != 0 && w.Breaks("no-lost-lease")
}

// clientsOnly returns settings for the variant alone, without its faults and expectations.
// Each member of a group gets a line of its own, so that it can deviate or be left out.
func clientsOnly(s runner.Settings) (runner.Settings, error) {
	if err := s.Check(); err != nil {
		return s, err
	}
	sc, v, params := *s.Scenario, variantOf(s), paramsOf(s)
	sc.Variants = []script.Variant{{Name: v.Name, Set: v.Set}}
	sc.Clients, sc.Faults, sc.Marks, sc.Expects, sc.Measures, sc.Goldens = nil, nil, nil, nil, nil, nil
	var starts []story.Deviation
	for _, m := range s.Scenario.Members(v.Name.Text, params) {
		sc.Clients = append(sc.Clients, script.Client{Name: script.Word{Text: m.Name}, Steps: m.Steps})
		if m.Index > 0 && m.Every != nil {
			starts = append(starts, story.Deviation{Class: story.Shift, Actor: m.Name, Length: time.Duration(m.Index) * duration(params, m.Every.Text)})
		}
	}
	s.Scenario, s.Faults = &sc, nil
	return story.Story{Base: s, Deviations: starts}.Settings()
}

// withParam returns the settings with another value for a parameter.
func withParam(s runner.Settings, name string, value time.Duration) runner.Settings {
	params := map[string]string{}
	maps.Copy(params, s.Params)
	params[name], s.Params = trace.Instant(int64(value)), params
	return s
}

// duration resolves a literal or a $parameter that the parser has checked.
func duration(params map[string]string, text string) time.Duration {
	if name, isRef := strings.CutPrefix(text, "$"); isRef {
		text = params[name]
	}
	d, _ := script.ParseDuration(text)
	return d
}

// scale holds the lengths of time that matter in a scenario.
type scale struct {
	ttl, latency, bound time.Duration
	// lag is that of a replica, and downAfter how long the sentinels wait before a failover.
	lag, downAfter time.Duration
	// linger is how long the store may keep others out after a lease has ended.
	linger time.Duration
	work   time.Duration // the longest work
	span   time.Duration // all work in a row, after the latest start
}

// recovery returns how long the store can take to free the lock of a dead holder.
func (sc scale) recovery() time.Duration { return sc.ttl + sc.linger }

func scaleOf(s runner.Settings) scale {
	params := paramsOf(s)
	sc := scale{ttl: duration(params, "$ttl"), latency: duration(params, "$latency"), bound: duration(params, "$bound")}
	sc.lag, sc.downAfter = duration(params, "$lag"), duration(params, "$down-after")
	if s.Scenario.StoreOf(params) == "consul" {
		sc.linger = sc.ttl + duration(params, "$lock-delay")
	}
	var latest time.Duration
	for _, c := range s.Scenario.Clients {
		for _, step := range c.Steps {
			if step.At != nil {
				latest = max(latest, duration(params, step.At.Text))
			}
			if step.After != nil {
				sc.span += duration(params, step.After.Text)
			}
			if verb := step.Verb.Text; verb == "work" || verb == "do" {
				work := duration(params, step.Args[0].Text)
				sc.work, sc.span = max(sc.work, work), sc.span+work
			}
		}
	}
	sc.span += latest
	return sc
}

package main

import (
	"io"
	"os"
	"regexp"
	"slices"
	"testing"
)

func TestJudge(t *testing.T) {
	s := samples{
		{"b", "overlapping", relayed}: {{Relay: &Handoff{Grants: 1, Violations: 1}}},
		{"b", "stuck", relayed}:       {{Relay: &Handoff{}}},
		{"b", "failed", relayed}:      {{Error: "no connection"}},
	}
	for name, figures := range map[string][]float64{"own": {90, 1, 5}, "slow": {4}, "equal": {5}} {
		for _, f := range figures {
			s.add(measurement{"b", name, relayed}, &Result{Relay: &Handoff{Grants: 1, GrantsPerSecond: f}})
		}
	}
	for _, c := range []struct {
		target target
		met    bool
	}{
		{target{"b", "own", throughput, atLeast, 5, nil}, true},
		{target{"b", "own", throughput, atLeast, 6, nil}, false},
		{target{"b", "own", throughput, atMost, 5, nil}, true},
		{target{"b", "own", throughput, atMost, 4, nil}, false},
		{target{"b", "own", throughput, above, 1, []string{"slow"}}, true},
		{target{"b", "own", throughput, above, 1, []string{"equal", "slow"}}, false},
		{target{"b", "own", throughput, above, 1, []string{"failed"}}, false},
		{target{"b", "slow", throughput, atLeast, 0.8, []string{"equal"}}, true},
		{target{"b", "slow", throughput, atLeast, 0.9, []string{"equal"}}, false},
		{target{"b", "overlapping", requests, atMost, 5, nil}, false},
		{target{"b", "stuck", requests, atMost, 5, nil}, false},
		{target{"b", "missing", requests, atMost, 5, nil}, false},
	} {
		figure, goal, met := c.target.judge(s)
		if err := writeTargets(io.Discard, []target{c.target}, s); met != c.met || (err == nil) != c.met {
			t.Errorf("%s %s: met = %v with error %v, want %v", figure, goal, met, err, c.met)
		}
	}
}

func TestNeeded_coversTargets(t *testing.T) {
	for _, goal := range targets {
		es := needed(targets, goal.backend, goal.metric.load)
		for _, name := range goal.contenders() {
			if !slices.ContainsFunc(es, func(e entry) bool { return e.name == name }) {
				t.Errorf("%s: %s/%s is not measured", goal.metric.name, goal.backend, name)
			}
		}
	}
}

// The figures describe lockstep only if it is built with its own dependencies.
func TestModule_versionsOfMainModule(t *testing.T) {
	want := requirements(t, "../../go.mod")
	for module, version := range requirements(t, "go.mod") {
		if w, shared := want[module]; shared && version != w {
			t.Errorf("%s is at %s, but at %s in the main module", module, version, w)
		}
	}
}

func requirements(t *testing.T, file string) map[string]string {
	text, err := os.ReadFile(file)
	versions := map[string]string{}
	for _, m := range regexp.MustCompile(`(\S+) (v\d\S+)`).FindAllStringSubmatch(string(text), -1) {
		versions[m[1]] = m[2]
	}
	if len(versions) == 0 {
		t.Fatalf("%s has no requirements: %v", file, err)
	}
	return versions
}

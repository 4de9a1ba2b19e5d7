// Package outcome reads the outcome of a run from the lines of its recorded trace,
// and compares two such outcomes. Requests, times and explanations are no part of
// an outcome.
//
// Users' files contain the lines that released versions wrote, so every form that
// this package reads is a stored format: add new forms, and never drop one.
package outcome

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/sim/script"
)

// Fact is one part of an outcome.
type Fact struct {
	Subject string // such as "A.release#2" or "last owner of lock:a"
	Value   string
	Line    int // index of the line that shows it
}

// Difference is a fact of the recorded run with the value that it has now.
type Difference struct {
	Fact
	Now string
}

// none is the value of a subject that a trace says nothing about.
const none = "none"

// Compare returns the facts in which two traces of a variant differ. The variant
// must be one of sc.
func Compare(sc *script.Scenario, variant string, recorded, now []string) []Difference {
	before, after := Read(sc, variant, recorded), Read(sc, variant, now)
	values := map[string]string{}
	for _, f := range after {
		values[f.Subject] = f.Value
	}
	var out []Difference
	for _, f := range before {
		if v := cmp.Or(values[f.Subject], none); v != f.Value {
			out = append(out, Difference{f, v})
		}
		delete(values, f.Subject)
	}
	for _, f := range after {
		if _, added := values[f.Subject]; added {
			out = append(out, Difference{Fact{f.Subject, none, len(recorded)}, f.Value})
		}
	}
	return out
}

// Read returns the outcome of a trace: the result of each step, the order of
// grants, the broken invariants and the last owner of each lock. It skips lines
// that it does not understand.
func Read(sc *script.Scenario, variant string, lines []string) []Fact {
	params := sc.ParamsOf(sc.Variant(variant))
	members := sc.Members(variant, params)
	steps := newSteps(sc, members)
	keys := newKeys(sc.StoreOf(params), params)
	broken := map[string]int{}
	for i, text := range lines {
		l := parseLine(i, text)
		if l.actor == "!!" {
			name, _, _ := strings.Cut(l.text, ":")
			if _, known := broken[name]; !known {
				broken[name] = i
			}
			continue
		}
		steps.read(l)
		keys.read(l)
	}
	facts := steps.facts()
	for _, name := range slices.Sorted(maps.Keys(broken)) {
		facts = append(facts, Fact{"violation of " + name, "found", broken[name]})
	}
	for _, lock := range sc.LocksOf(members) {
		owner := keys.owner(lock)
		if params["kind"] == "rowlock" { // no key names the owner
			owner = steps.holders[lock]
		}
		if steps.isClient(owner) {
			facts = append(facts, Fact{"last owner of " + lock, owner, len(lines) - 1})
		}
	}
	return facts
}

// line is "TIME ACTOR TEXT  | CHANGES".
type line struct {
	index                int
	at                   time.Duration
	actor, text, changes string
}

func parseLine(index int, text string) line {
	l := line{index: index}
	text, l.changes, _ = strings.Cut(strings.Join(strings.Fields(text), " "), " | ")
	at, text, _ := strings.Cut(text, " ")
	l.at, _ = time.ParseDuration(at) // 0 in a damaged line
	l.actor, l.text, _ = strings.Cut(text, " ")
	return l
}

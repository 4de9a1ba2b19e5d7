package script

import (
	"slices"

	"github.com/lockstep-sim/lockstep/sim/check"
)

// Verdict is the expected result of a variant, as written after "expect".
type Verdict string

// The verdicts.
const (
	// NoVerdict means that the file gives none. The variant can be run, but not verified.
	NoVerdict Verdict = ""
	// StaysRight means that no invariant breaks.
	StaysRight Verdict = "no-violation"
	// DataRight means that clients hold false beliefs, but the data stays correct.
	DataRight Verdict = "harmless-violation"
	// GoesWrong means that the listed invariants break.
	GoesWrong Verdict = "violation"
)

// Verdicts returns the verdicts that a variant line can end with.
func Verdicts() []Entry {
	return []Entry{
		{string(StaysRight), "", "no invariant breaks", "expect no-violation"},
		{string(GoesWrong), "INVARIANT, …", "these invariants break and no other", "expect violation mutual-exclusion, no-stale-write"},
		{string(DataRight), "INVARIANT, …", "these invariants break and no other, but the data stay correct. Only invariants about beliefs can be listed. The run must write some data, and must break no invariant about data, not even one that the `check` line leaves out. A change by your own SQL counts if it is committed, and the file has a `rule`", "expect harmless-violation mutual-exclusion"},
	}
}

// harmless checks that the invariants of a variant can break without harm.
func (p *parser) harmless(v *Variant) {
	beliefs := invariantNames(func(i check.Info) bool { return i.Topic == check.Beliefs })
	for _, w := range v.Violates {
		if !slices.Contains(beliefs, w.Text) {
			p.fail(w.Pos, "a violation of %q is not harmless: only one of %s can be", w.Text, either(beliefs))
		}
	}
}

// Invariants returns the invariants of package check. Args holds the topic of each.
func Invariants() []Entry {
	var entries []Entry
	for _, info := range check.All() {
		entries = append(entries, Entry{Name: info.Name, Args: string(info.Topic), Summary: info.Summary})
	}
	return entries
}

// defaultInvariants returns the invariants that apply without a check line.
func defaultInvariants() []string {
	return invariantNames(func(i check.Info) bool { return i.Default })
}

func invariantNames(matches func(check.Info) bool) []string {
	var names []string
	for _, info := range check.All() {
		if matches(info) {
			names = append(names, info.Name)
		}
	}
	return names
}

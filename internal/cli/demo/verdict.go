package demo

import (
	"fmt"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/cli/demo/contest"
)

// writeVerdict writes what came out.
func (s *stage) writeVerdict(r contest.Snapshot) error {
	list := append(s.facts(r, r.Rate()),
		fact{"counter", fmt.Sprint(r.Value)},
		fact{"lost updates", fmt.Sprint(r.Lost())},
	)
	if s.embedded && !s.NoLock {
		list = append(list, fact{"server", "embedded: do not compare systems by these figures"})
	}
	var b strings.Builder
	if s.Live {
		b.WriteString(s.headline() + "\n") // the live view has gone
	}
	if took := r.Elapsed.Round(s.Duration / 100); took < s.Duration {
		fmt.Fprintf(&b, "%-13s after %v\n", "ended early", took)
	}
	for _, f := range list {
		fmt.Fprintf(&b, "%-13s %s\n", f.name, f.value)
	}
	if r.Lost() == 0 {
		b.WriteString(s.kept(r) + "\n")
	}
	_, err := fmt.Fprint(s.Out, b.String())
	return err
}

// kept is the sentence for the case that nothing was lost.
func (s *stage) kept(r contest.Snapshot) string {
	switch {
	case s.NoLock:
		return "No update was lost, by luck: there was no lock."
	case r.Increments == 0 && r.Losses > 0:
		return "Nothing was incremented: " + together(r) + "."
	case r.Increments == 0:
		return "Nothing was incremented in that time."
	case together(r) != "":
		return "No update was lost, by luck: " + together(r) + "."
	}
	return "The lock kept the workers apart: no update was lost."
}

// together says why the lock did not keep the workers apart, or is empty if it did.
func together(r contest.Snapshot) string {
	switch {
	case r.Losses > 0:
		return leases(r.Losses) + " ended before the work did; a longer --ttl makes that rare, fencing makes it harmless"
	case r.Overlaps > 0:
		return "two workers were inside at the same time, " + times(r.Overlaps)
	}
	return ""
}

func leases(n int64) string {
	if n == 1 {
		return "1 lease"
	}
	return fmt.Sprintf("%d leases", n)
}

// Loss says in one line that updates were lost, or is empty.
func Loss(o Options, r contest.Snapshot) string {
	switch {
	case r.Lost() == 0:
		return ""
	case o.NoLock:
		return fmt.Sprintf("%d of %d updates were lost: without the lock (--no-lock) nothing keeps the workers apart",
			r.Lost(), r.Increments)
	case together(r) != "":
		return fmt.Sprintf("%d of %d updates were lost: %s", r.Lost(), r.Increments, together(r))
	}
	return fmt.Sprintf("%d of %d updates were lost although every worker held the lock", r.Lost(), r.Increments)
}

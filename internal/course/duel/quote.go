package duel

import (
	"errors"
	"fmt"
	"strings"

	"github.com/lockstep-sim/lockstep/impl"
	"github.com/lockstep-sim/lockstep/internal/course/plain"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// quote selects lines from what a run executes. It may break and indent them differently, and leave
// out a part with "…". Any other difference is an error, so the lines cannot drift.
type quote struct {
	Sign string // "-", "+" or empty
	Of   string // a file of impl/, "settings", or the client whose requests it lists
	Text string
}

const omission = "…"

// lines returns the quote after checking it against a run.
func (q quote) lines(run *runner.Result) (lines []catalog.CodeLine, err error) {
	text := strings.TrimSuffix(q.Text, "\n")
	switch {
	case q.Of == "settings":
		err = checkSettings(text, run)
	case strings.HasPrefix(q.Of, "impl/"):
		err = checkSource(text, q.Of, run)
	default:
		err = checkRequests(text, q.Of, run.Trace)
	}
	if err != nil {
		return nil, fmt.Errorf("%s in %s: %w", q.Of, run.Variant, err)
	}
	for line := range strings.SplitSeq(text, "\n") {
		lines = append(lines, catalog.CodeLine{Sign: q.Sign, Text: line})
	}
	return lines, nil
}

// checkSettings takes lines such as "ttl = 30s".
func checkSettings(text string, run *runner.Result) error {
	params := run.Scenario.ParamsOf(run.Scenario.Variant(run.Variant))
	for line := range strings.SplitSeq(text, "\n") {
		if name, value, _ := strings.Cut(line, " = "); value == "" || params[name] != value {
			return fmt.Errorf("%s is %q, not %q", name, params[name], value)
		}
	}
	return nil
}

// checkSource accepts a plain lock's file only if the run executes it, because its variants share most lines.
func checkSource(text, file string, run *runner.Result) error {
	if strings.HasPrefix(file, plain.Folder) && !executes(run.Trace, file) {
		return errors.New("the run does not execute this file")
	}
	source, err := impl.Source(file)
	if err != nil {
		return err
	}
	return checkParts(source, strings.Split(text, omission))
}

func executes(t *trace.Trace, file string) bool {
	for step := 1; step <= t.Len(); step++ {
		if t.Event(step).Source.File == file {
			return true
		}
	}
	return false
}

// checkRequests takes one request to a line, in order. An indented line continues the one before.
func checkRequests(text, client string, t *trace.Trace) error {
	const separator = "¶"
	var sent strings.Builder
	for step := 1; step <= t.Len(); step++ {
		if e := t.Event(step); e.Actor == client && e.Kind == trace.KindSend {
			sent.WriteString(separator + e.Text + separator)
		}
	}
	var parts []string
	for request := range strings.SplitSeq(strings.ReplaceAll(text, "\n ", " "), "\n") {
		parts = append(parts, strings.Split(separator+request+separator, omission)...)
	}
	return checkParts(sent.String(), parts)
}

// checkParts reports the first part that does not follow the others in a text. Blanks do not count.
func checkParts(text string, parts []string) error {
	withoutBlanks := func(s string) string { return strings.Join(strings.Fields(s), "") }
	rest := withoutBlanks(text)
	for _, part := range parts {
		var found bool
		if _, rest, found = strings.Cut(rest, withoutBlanks(part)); !found {
			return fmt.Errorf("%q does not occur", part)
		}
	}
	return nil
}

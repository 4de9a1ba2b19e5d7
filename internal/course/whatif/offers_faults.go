package whatif

import (
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/sim/script"
)

// faultLines holds the faults of one option, such as a kill and the restart after it.
type faultLines []script.Fault

// String returns the faults as one text of a change.
func (lines faultLines) String() string {
	var texts []string
	for _, f := range lines {
		texts = append(texts, f.String())
	}
	return strings.Join(texts, "; ")
}

func timeValue(d time.Duration) *script.Value { return &script.Value{Text: instant(d)} }

func timed(kind, target string, at time.Duration) script.Fault {
	return script.Fault{Kind: script.Word{Text: kind}, Target: script.Word{Text: target}, At: timeValue(at)}
}

// placed returns a fault of a message or, without a direction, of the client that sends it.
func placed(kind, client string, p *script.Place, direction string) script.Fault {
	return script.Fault{Kind: script.Word{Text: kind}, Target: script.Word{Text: client}, Place: p, Dir: direction}
}

func partition(client string, servers []string, from, until time.Duration) script.Fault {
	f := script.Fault{Kind: script.Word{Text: "partition"}, From: timeValue(from), Until: timeValue(until)}
	f.Sides[0] = []script.Word{{Text: client}}
	for _, name := range servers {
		f.Sides[1] = append(f.Sides[1], script.Word{Text: name})
	}
	return f
}

// byLength returns a function that sets the length of a fault that is written with "by".
func byLength(f script.Fault) func(time.Duration) faultLines {
	return func(d time.Duration) faultLines {
		f.By = timeValue(d)
		return faultLines{f}
	}
}

// tooLong reports whether a fault has a time beyond the limit of the language.
func tooLong(f script.Fault) bool {
	return slices.ContainsFunc([]*script.Value{f.At, f.Until, f.For, f.By}, func(v *script.Value) bool {
		if v == nil {
			return false
		}
		_, err := script.ParseDuration(v.Text)
		return err != nil
	})
}

package sentence

import (
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/base/verbs"
)

// details word the flags and options that tell similar steps apart. They take the step and the option's value.
var details = map[string]i18n.Text{
	"read": i18n.New("%s (read)", "%s（读锁）"), "write": i18n.New("%s (write)", "%s（写锁）"),
	"on": i18n.New("%s %s", "%s %s"), "lease": i18n.New("%s for %s", "%s（TTL %s）"),
	"fail": i18n.New("%s, then fail", "%s，然后失败"),
}

var starts = map[string]i18n.Text{"at": i18n.New("at %[2]s %[1]s", "%[2]s 时%[1]s"), "after": i18n.New("after %[2]s %[1]s", "%[2]s 后%[1]s")}

// scriptStep words a step of a script, such as "at 1s work 4s until-lost", in a few words. An unknown
// step stays as it is.
func scriptStep(script string) i18n.Text {
	words := strings.Fields(script)
	if len(words) > 2 && !starts[words[0]].IsZero() {
		return fill(starts[words[0]], scriptStep(strings.Join(words[2:], " ")), valueOf(words[1]))
	}
	if len(words) == 0 || verbs.Of(words[0]) == verbs.Unknown {
		return i18n.Same(script)
	}
	text, rest := verbs.Of(words[0]).Plan, words[1:]
	if strings.Contains(text.En, "%") {
		if len(rest) == 0 {
			return i18n.Same(script)
		}
		name, value, _ := strings.Cut(rest[0], "=")
		text, rest = fill(text, valueOf(name), valueOf(value)), rest[1:]
	}
	for _, word := range rest {
		if name, value, _ := strings.Cut(word, "="); !details[name].IsZero() {
			text = fill(details[name], text, valueOf(value))
		}
	}
	return text
}

// between separates the steps of a script.
const between = " · "

// Script words the steps of a script that are joined by " · ".
func Script(line string) i18n.Text {
	return i18n.Join(i18n.Same(between), slicex.Map(strings.Split(line, between), scriptStep)...)
}

// SharedScript words what the scripts of a crowd have in common, and the range of their times. It
// ends before the first step in which they do different things.
func SharedScript(lines []string) i18n.Text {
	var shared []i18n.Text
	for rest := slices.Clone(lines); len(rest) > 0 && !slices.Contains(rest, ""); {
		each := make([]string, len(rest))
		for i := range rest {
			each[i], rest[i], _ = strings.Cut(rest[i], between)
		}
		step := sharedStep(each)
		if step.IsZero() {
			break
		}
		shared = append(shared, step)
	}
	return i18n.Join(i18n.Same(between), shared...)
}

// sharedStep words steps that differ at most in their times and their locks. It is empty for others.
func sharedStep(each []string) i18n.Text {
	if !slices.ContainsFunc(each, func(step string) bool { return step != each[0] }) {
		return scriptStep(each[0])
	}
	var shared i18n.Text
	var times []time.Duration
	for i, step := range each {
		words := slices.DeleteFunc(strings.Fields(step), func(word string) bool {
			return strings.HasPrefix(word, "on=")
		})
		if len(words) > 2 && words[0] == "at" {
			if at, err := time.ParseDuration(words[1]); err == nil {
				times, words = append(times, at), words[2:]
			}
		}
		text := scriptStep(strings.Join(words, " "))
		if i > 0 && text != shared {
			return i18n.Text{}
		}
		shared = text
	}
	if len(times) < len(each) {
		return shared
	}
	if first, last := slices.Min(times), slices.Max(times); first < last {
		return i18n.New("between %[2]s and %[3]s %[1]s", "%[2]s 到 %[3]s 之间陆续%[1]s").With(shared, first, last)
	}
	return fill(starts["at"], shared, times[0])
}

// fill fills as many of args into a text as it takes.
func fill(text i18n.Text, args ...any) i18n.Text {
	return text.With(args[:strings.Count(text.En, "%")]...)
}

// valueOf returns a word of a script as a duration if it is one, so that it gets its unit.
func valueOf(word string) any {
	if d, err := time.ParseDuration(word); err == nil && word != "0" {
		return d
	}
	return word
}

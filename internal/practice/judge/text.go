package judge

import (
	"fmt"
	"path"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"github.com/lockstep-sim/lockstep/internal/analysis/recording"
	"github.com/lockstep-sim/lockstep/internal/analysis/search"
	"github.com/lockstep-sim/lockstep/internal/practice"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

func (j judge) passed(r *search.Report) practice.Verdict {
	text := practice.Say(j.lang, "Solved: none of %d stories shows a defect. Each had at most one fault, so this is no proof.\n",
		"通过：%d 个场景都没有暴露缺陷。每个场景最多只有一个故障，所以这并不是证明。\n", r.Tried.Runs())
	if f := r.Best(); f != nil {
		text += practice.Say(j.lang, "\nEven a correct lock has limits. %s\n", "\n正确的锁也有局限。%s\n", f.Limit.Text(j.lang))
	}
	return practice.Verdict{Passed: true, Text: text}
}

func (j judge) aborted(err error) practice.Verdict {
	return practice.Verdict{Text: practice.Say(j.lang, "A run could not be completed:\n%s\n", "有一次运行未能完成：\n%s\n", withoutStack(err))}
}

func withoutStack(err error) string {
	message, _, _ := strings.Cut(err.Error(), "\ngoroutine ")
	return strings.TrimSpace(message)
}

func (j judge) broken(f *search.Finding) practice.Verdict {
	if f.Err != nil {
		return practice.Verdict{Text: f.Sentence(j.lang) + "\n" + withoutStack(f.Err) + "\n"}
	}
	return j.failed(f.Sentence(j.lang), string(f.File), f.Trace, f.Violation.Step)
}

// failed tells a run up to the step at which it has gone wrong.
func (j judge) failed(sentence, scenario string, run *trace.Trace, step int) practice.Verdict {
	data, err := recording.Marshal(run, sentence)
	if err != nil {
		return j.aborted(err)
	}
	text := sentence + practice.Say(j.lang, "\n\nThe story:\n", "\n\n场景：\n")
	for line := range strings.SplitSeq(scenario, "\n") {
		if strings.HasPrefix(line, "client ") || strings.HasPrefix(line, "fault ") {
			text += "  " + line + "\n"
		}
	}
	if lines := requests(run, step); lines != "" {
		text += practice.Say(j.lang, "\nWhat the store ran:\n", "\n存储执行的请求：\n") + lines
	}
	return practice.Verdict{Text: text, Recording: data}
}

// requests lists the last requests up to a step, each with the line that sent it. A
// client that repeats itself is listed once.
func requests(run *trace.Trace, last int) string {
	const most, gap = 12, "         …\n"
	var lines []string
	sentAt, previous := map[string]trace.Source{}, map[string]string{}
	for step := 1; step <= last; step++ {
		switch e := run.Event(step); {
		case e.Kind == trace.KindSend:
			sentAt[e.Actor+e.Text] = e.Source
		case e.Kind != trace.KindExec:
		case previous[e.Peer] != e.Text+e.Reply:
			previous[e.Peer] = e.Text + e.Reply
			line := fmt.Sprintf("%10s  %s  %s → %s", trace.Instant(e.At), e.Peer, clip(e.Text, 44), clip(e.Reply, 160))
			if at := sentAt[e.Peer+e.Text]; at.File != "" {
				line += fmt.Sprintf("  (%s:%d)", path.Base(at.File), at.Line)
			}
			lines = append(lines, line+"\n")
		case len(lines) > 0 && lines[len(lines)-1] != gap:
			lines = append(lines, gap)
		}
	}
	if len(lines) > most {
		return gap + strings.Join(lines[len(lines)-most:], "")
	}
	return strings.Join(lines, "")
}

func clip(text string, cells int) string {
	return ansi.Truncate(strings.Join(strings.Fields(text), " "), cells, "…")
}

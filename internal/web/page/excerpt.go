package page

import (
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// excerpt is a running line of source with the line before it and the two after it.
type excerpt struct {
	File  i18n.Text   `json:"file"`
	Line  int         `json:"line"`
	Lines []i18n.Text `json:"lines"` // from max(Line-1, 1); none if the file cannot be read
}

func (d *variantData) addExcerpts(lib catalog.Library) {
	known := map[trace.Source]int{}
	for i, s := range d.Steps {
		event := d.timeline.SourceStep(s.Event)
		if event == 0 {
			continue
		}
		at := d.timeline.Trace.Event(event).Source
		if left := int(d.timeline.Leg(event).Left); left > 0 && strings.HasSuffix(d.timeline.Trace.Event(left).Source.File, ".lua") {
			at = d.timeline.Trace.Event(left).Source // the script explains a reply better than the line that sent it
		}
		if known[at] == 0 {
			e := excerpt{File: scene.Plain(at.File), Line: at.Line}
			if text, err := lib.Source(at.File); err == nil {
				e.Lines = around(text, at.Line)
			}
			d.Excerpts = append(d.Excerpts, e)
			known[at] = len(d.Excerpts)
		}
		if d.timeline.At(event) == d.timeline.At(s.Event) {
			d.Running.Set(i, known[at])
		} else {
			d.Running.Set(i, -known[at])
		}
	}
}

// around returns the lines of an excerpt without their common indent.
func around(text string, line int) (out []i18n.Text) {
	lines := strings.Split(strings.ReplaceAll(text, "\t", "  "), "\n")
	if line < 1 || line > len(lines) {
		return nil
	}
	lines = lines[max(line-2, 0):min(line+2, len(lines))]
	indent := len(text)
	for _, l := range lines {
		if code := strings.TrimLeft(l, " "); code != "" {
			indent = min(indent, len(l)-len(code))
		}
	}
	for _, l := range lines {
		out = append(out, scene.Plain(l[min(indent, len(l)):]))
	}
	return out
}
